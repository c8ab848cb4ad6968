#include "core/base/far_timers.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::far_boards_test {

using namespace std::chrono_literals;
using test::RoundFixture;

void join_far(RoundFixture& fixture, const std::string& name) {
  for (const bool ready : {false, true}) {
    Hello hello = RoundFixture::hello_of(name, ready);
    hello.far = true;
    fixture.tell(RoundFixture::peer_of(name), hello);
  }
}

/// Announces the idle pace, and returns the seconds that the coordinator allows.
int beat_quietly(RoundFixture& fixture, const std::string& name) {
  fixture.tell(RoundFixture::peer_of(name),
               Heartbeat{.run = test::kRoundRun, .round = fixture.open(), .quiet_s = 220});
  REQUIRE(fixture.last_to<Heartbeat>(name) != nullptr);
  return fixture.last_to<Heartbeat>(name)->quiet_s;
}

TEST_CASE("a board may be quiet until its run begins", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const Duration silence = fixture.job().round.silence;
  join_far(fixture, "ada");
  for (int beat = 0; beat < 100; ++beat) {
    REQUIRE(beat_quietly(fixture, "ada") == kQuietMaxS);
    fixture.pass(kFarHeartbeat + 8s);
  }
  REQUIRE(fixture.member("ada").live());
  Duration left = kConnectMax + silence - 8s;
  SECTION("it is lost if its next heartbeat does not come") {}
  SECTION("the start of the run ends its quiet") {
    fixture.join("bob");
    REQUIRE(fixture.machine().begun());
    left = kConnectMax + silence;
  }
  fixture.pass(left - 1s);
  CHECK(fixture.member("ada").live());
  fixture.pass(1s);
  CHECK(fixture.member("ada").lost());
}

TEST_CASE("a board that has voted may be quiet in a round that stands still",
          "[coordinator][round]") {
  Job job = test::round_job(2);
  job.round.quorum = 2;
  RoundFixture fixture(job);
  join_far(fixture, "ada");
  fixture.join("bob");
  fixture.vote("ada");
  for (int second = 0; second < 60; ++second) {
    REQUIRE(beat_quietly(fixture, "ada") == 0);
    fixture.pass(1s);
  }
  CHECK(beat_quietly(fixture, "ada") == kQuietMaxS);
  fixture.pass(kFarHeartbeat);
  fixture.join("bob");
  CHECK(beat_quietly(fixture, "bob") == 0);
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{1});
  CHECK(fixture.member("ada").live());
  CHECK(beat_quietly(fixture, "ada") == 0);
}

TEST_CASE("rounds wait for the link of a far board, but not for a slow board",
          "[coordinator][round]") {
  const auto [is_far, response_s, is_counted] =
      GENERATE(table<bool, int, bool>({{true, 4, true}, {false, 4, false}, {true, 15, false}}));
  RoundFixture fixture(test::round_job(3));
  fixture.join_all({"ada", "bob"});
  is_far ? join_far(fixture, "cy") : fixture.join("cy");
  for (std::uint64_t round = 0; round < 3; ++round) {
    fixture.pass(10ms);
    for (const char* name : {"ada", "bob"}) fixture.vote(name);
    for (int second = 0; second < response_s && fixture.open().value == round; ++second) {
      fixture.pass(1s);
      for (const char* name : {"ada", "bob", "cy"}) fixture.beat(name);
    }
    if (fixture.open().value == round) fixture.vote("cy");
  }
  fixture.pass(1ms);
  CHECK(fixture.reports.back().voters == (is_counted ? 3 : 2));
}

TEST_CASE("a board gets no job text whose digest it has named", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  Hello hello = RoundFixture::hello_of("ada", false);
  hello.job_digests = {job_digest("another job")};
  fixture.tell(RoundFixture::peer_of("ada"), hello);
  const std::string text = fixture.last_to<Welcome>("ada")->job;
  REQUIRE_FALSE(text.empty());
  hello = RoundFixture::hello_of("ada", true);
  hello.job_digests = {job_digest("another job"), job_digest(text)};
  fixture.tell(RoundFixture::peer_of("ada"), hello);
  fixture.join("bob");
  const Welcome* welcome = fixture.last_to<Welcome>("ada");
  CHECK((welcome->begun && welcome->job.empty() && welcome->job_digest == job_digest(text)));
  CHECK(fixture.last_to<Welcome>("bob")->job == text);
}

}  // namespace signet::far_boards_test
