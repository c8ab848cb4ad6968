#include "agent/session/link_pace.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using std::chrono::milliseconds;
using test::SessionFixture;

}  // namespace

TEST_CASE("each part of an answer postpones the next request", "[agent][session]") {
  SessionFixture fixture;
  fixture.join(16);
  std::size_t requests = 0;
  for (std::uint64_t round = 0; round < 16; ++round) {
    fixture.pass(milliseconds(350));
    requests += fixture.count_sent<CatchUpRequest>();
    fixture.update(round);
    requests += fixture.count_sent<CatchUpRequest>();
  }
  CHECK(requests == 1);  // for the second half
  CHECK(fixture.round() == 16);
}

TEST_CASE("a new connection is greeted at once, however long the coordinator was away",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.goodbye(GoodbyeReason::Stopped, 3);
  fixture.pass(std::chrono::minutes(5));
  fixture.step(Connected{});
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->next_round == RoundId{3});
  fixture.welcome(3);
  fixture.welcome(3);
  CHECK(fixture.votes.back().round == RoundId{3});
  // Also where nobody has noticed yet that there was another one.
  fixture.step(Connected{});
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
}

TEST_CASE("a link is taken for slow until it is measured", "[agent][session]") {
  LinkPace pace;
  CHECK(pace.patience(71'000) > std::chrono::seconds(5));
  for (int i = 0; i < 20; ++i) pace.bounded(71'000, milliseconds(2));
  CHECK(pace.patience(71'000) < milliseconds(5));
  CHECK(pace.patience(71'000) >= milliseconds(4));
  pace.bounded(71'000, std::chrono::minutes(1));  // others were waited for
  CHECK(pace.patience(71'000) < milliseconds(5));
  pace.measured(71'000, milliseconds(600));
  CHECK(pace.patience(71'000) >= milliseconds(1199));
  pace.was_hasty();
  CHECK(pace.patience(71'000) >= milliseconds(2398));
  for (int i = 0; i < 100; ++i) pace.was_hasty();
  CHECK(pace.patience(0) <= std::chrono::seconds(5));
}

}  // namespace signet
