// Which updates an agent requests, and when.
#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace missed_updates_test {

using std::chrono::milliseconds;
using test::SessionFixture;

TEST_CASE("an agent that gets every update requests none", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  fixture.welcome(0, false);
  fixture.load();
  fixture.welcome(0);
  for (std::uint64_t round = 0; round < 20; ++round) {
    fixture.trained();
    fixture.beat(round, Activity::Idle, true);
    fixture.update(round);
    CHECK(fixture.count_sent<CatchUpRequest>() == 0);
    REQUIRE(fixture.round() == round + 1);
  }
  CHECK(fixture.votes.size() == 20);
  CHECK(fixture.warnings.empty());
}

TEST_CASE("a missing update is requested at once", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  SECTION("after a heartbeat") {
    fixture.beat(5);
  }
  SECTION("after a refusal") {
    fixture.refuse(RefusalReason::LateVote, 5);
  }
  SECTION("after the goodbye") {
    fixture.goodbye(GoodbyeReason::Finished, 5);
  }
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->next_round == RoundId{3});
  CHECK(request->end_round == RoundId{0});
  for (const std::uint64_t round : {3U, 4U}) fixture.update(round);
  CHECK(fixture.round() == 5);
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);
}

TEST_CASE("only missing updates are requested", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.update(5);
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->next_round == RoundId{3});
  CHECK(request->end_round == RoundId{5});
  fixture.update(6);  // published before the request arrived
  CHECK(fixture.count_sent<CatchUpRequest>() == 0);
  for (const std::uint64_t round : {3U, 4U}) {
    fixture.update(round);
    CHECK(fixture.count_sent<CatchUpRequest>() == 0);
  }
  CHECK(fixture.round() == 7);
  CHECK(fixture.training == RoundId{7});
}

TEST_CASE("an agent that joins late sends one request per batch", "[agent][session]") {
  SessionFixture fixture;
  fixture.join(20);
  std::size_t questions = fixture.count_sent<CatchUpRequest>();
  for (std::uint64_t round = 0; round < 20; ++round) {
    fixture.pass(milliseconds(50));
    questions += fixture.count_sent<CatchUpRequest>();
    fixture.update(round);
    questions += fixture.count_sent<CatchUpRequest>();
  }
  CHECK(questions == 3);  // for 8, 8 and 4
  CHECK(fixture.round() == 20);
  CHECK(fixture.training == RoundId{20});
}

}  // namespace missed_updates_test
}  // namespace signet
