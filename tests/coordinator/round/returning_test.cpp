#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::returning_test {

using test::RoundFixture;

void restart(RoundFixture& fixture, const std::string& name) {
  fixture.tell(RoundFixture::peer_of(name), test::leaving("stopped"));
  fixture.join(name);
}

/// Ada votes. If the round stays open, its deadline passes.
bool waits_for_others(RoundFixture& fixture) {
  const RoundId round = fixture.open();
  fixture.vote("ada");
  const bool waits = fixture.open() == round;
  while (fixture.open() == round) fixture.pass(fixture.machine().deadline() - fixture.now);
  return waits;
}

TEST_CASE("a returning board is awaited once, and again only after a counted vote",
          "[coordinator][round]") {
  Job job = test::round_job(2);
  job.round.silence = std::chrono::hours(1);
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob"});
  for (int life = 0; life < 2; ++life) {
    fixture.vote("bob");
    CHECK_FALSE(waits_for_others(fixture));
    restart(fixture, "bob");
    CHECK(waits_for_others(fixture));
    CHECK_FALSE(waits_for_others(fixture));
    restart(fixture, "bob");
    CHECK_FALSE(waits_for_others(fixture));
  }
  fixture.join("new");
  CHECK_FALSE(waits_for_others(fixture));
}

TEST_CASE("a board that was late, and connects again before it is lost, is awaited too",
          "[coordinator][round]") {
  Job job = test::round_job(2);
  job.round.silence = std::chrono::hours(1);
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob"});
  CHECK(waits_for_others(fixture));
  CHECK_FALSE(waits_for_others(fixture));
  fixture.tell(RoundFixture::peer_of("bob"), RoundFixture::hello_of("bob", true));
  CHECK(waits_for_others(fixture));
}

}  // namespace signet::returning_test
