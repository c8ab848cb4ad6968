#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace session_holdout_test {

using test::SessionFixture;

constexpr std::uint64_t kHeld = 30;

/// A session whose job has it hold out samples; in round 0, with its vote sent.
class HoldoutBench : public SessionFixture {
 public:
  explicit HoldoutBench(bool adapts = false) {
    adapt = adapts;
    holdout = 0.25;
    held_out = kHeld;
    join();
    trained();
  }
  /// x_{round + 1} is to be judged.
  void flagged_update(std::uint64_t round) {
    const SignVector signs = other.signs_of(round), ties = other.ties_of(round);
    hear(Update{run, RoundId{round}, test::kAgentRate, other.at(round).digest(), 2000, 3,
                signs.bytes(), ties.empty() ? ByteView{} : ties.bytes(), true});
  }
  /// Ends the run after round 0, and evaluates the final model.
  void finish() {
    flagged_update(0);
    trained();
    goodbye(GoodbyeReason::Finished, 1);
    measured(kHeld);
  }
  void measured(std::uint64_t samples) {
    REQUIRE(portion.has_value());
    const Measured event{portion->parameters, {samples, samples / 2, 1.5, {}, {}, {}}};
    portion.reset();
    step(event);
  }
};

}  // namespace session_holdout_test

using session_holdout_test::HoldoutBench;
using session_holdout_test::kHeld;

TEST_CASE("an agent evaluates x_k in parts between gradients, and sends the sums",
          "[agent][session]") {
  HoldoutBench fixture;
  CHECK_FALSE(fixture.portion);
  fixture.flagged_update(0);
  REQUIRE(fixture.portion);
  CHECK(fixture.portion->first == 0);
  CHECK(std::ranges::equal(*fixture.portion->parameters, fixture.other.at(1).parameters()));
  const auto x = fixture.portion->parameters;
  // The replica goes on meanwhile.
  fixture.trained();
  fixture.update(1);
  fixture.trained();
  fixture.measured(20);
  REQUIRE(fixture.portion);
  CHECK(fixture.portion->first == 20);
  CHECK(fixture.portion->parameters == x);
  CHECK(fixture.last_sent<Holdout>() == nullptr);
  fixture.measured(10);
  CHECK_FALSE(fixture.portion);
  const Holdout* told = fixture.last_sent<Holdout>();
  REQUIRE(told != nullptr);
  CHECK(told->run == fixture.run);
  CHECK(told->round == RoundId{1});
  CHECK(told->digest == fixture.other.at(1).digest());
  CHECK(told->sums.samples == kHeld);
  CHECK(told->sums.correct == 15);
  CHECK(told->sums.loss_sum == 3);
}

TEST_CASE("an agent whose job holds out nothing judges nothing", "[agent][session]") {
  test::SessionFixture fixture;
  fixture.join_and_vote();
  const SignVector signs = fixture.other.signs_of(0);
  fixture.hear(Update{fixture.run,
                      RoundId{0},
                      test::kAgentRate,
                      fixture.other.at(0).digest(),
                      2000,
                      3,
                      signs.bytes(),
                      {},
                      true});
  CHECK(fixture.round() == 1);
  CHECK_FALSE(fixture.portion);
}

TEST_CASE("newer parameters replace those of an unfinished evaluation", "[agent][session]") {
  HoldoutBench fixture;
  fixture.flagged_update(0);
  fixture.trained();
  const auto old = fixture.portion->parameters;
  fixture.flagged_update(1);
  CHECK(fixture.portion->parameters == old);  // under way
  fixture.measured(20);
  REQUIRE(fixture.portion);
  CHECK(fixture.portion->first == 0);
  CHECK(std::ranges::equal(*fixture.portion->parameters, fixture.other.at(2).parameters()));
}

TEST_CASE("a board that pauses judges nothing until it has time again", "[agent][session]") {
  HoldoutBench fixture;
  fixture.flagged_update(0);
  fixture.trained();
  fixture.step(AllowanceChanged{{Pace::Paused, "hot"}});
  fixture.measured(20);
  CHECK_FALSE(fixture.portion);
  fixture.step(AllowanceChanged{});
  REQUIRE(fixture.portion);
  CHECK(fixture.portion->first == 20);
}

TEST_CASE("the final replica is evaluated before the goodbye", "[agent][session]") {
  HoldoutBench fixture;
  fixture.update(0);
  fixture.trained();
  fixture.update(1);
  fixture.goodbye(GoodbyeReason::Finished, 2);
  CHECK_FALSE(fixture.exit);
  REQUIRE(fixture.portion);
  CHECK(std::ranges::equal(*fixture.portion->parameters, fixture.other.at(2).parameters()));
  // It shows itself as busy, so that it is waited for, and is told the end again.
  fixture.pass(std::chrono::seconds(2));
  REQUIRE(fixture.last_sent<Heartbeat>() != nullptr);
  CHECK(fixture.last_sent<Heartbeat>()->activity == Activity::Training);
  fixture.goodbye(GoodbyeReason::Finished, 2);
  CHECK_FALSE(fixture.exit);
  fixture.measured(kHeld);
  REQUIRE(fixture.sent.size() == 2);
  CHECK(std::get<Holdout>(fixture.sent[0]).round == RoundId{2});
  CHECK(std::get<Goodbye>(fixture.sent[1]).reason == GoodbyeReason::Finished);
  REQUIRE(fixture.exit);
  CHECK(fixture.exit->ending == Ending::Finished);
}

TEST_CASE("the final result is sent even if these parameters were evaluated before",
          "[agent][session]") {
  HoldoutBench fixture;
  fixture.flagged_update(0);
  fixture.trained();
  fixture.measured(kHeld);
  fixture.goodbye(GoodbyeReason::Finished, 1);
  REQUIRE_FALSE(fixture.exit);
  fixture.measured(kHeld);
  REQUIRE(fixture.sent.size() == 2);
  CHECK(std::get<Holdout>(fixture.sent[0]).round == RoundId{1});
  CHECK(std::get<Holdout>(fixture.sent[0]).sums.samples == kHeld);
  CHECK(fixture.exit);
}

TEST_CASE("a paused board evaluates the final model only if it has voted to the end",
          "[agent][session]") {
  for (const bool has_voted : {true, false}) {
    for (const bool from_before : {true, false}) {
      HoldoutBench fixture;
      fixture.update(0);
      fixture.trained();
      const AllowanceChanged pause{{Pace::Paused, "hot"}};
      if (from_before || !has_voted) fixture.step(pause);
      fixture.update(1);
      if (!has_voted) fixture.update(2);
      fixture.goodbye(GoodbyeReason::Finished, has_voted ? 2 : 3);
      if (!from_before && has_voted) fixture.step(pause);
      CHECK(fixture.exit.has_value() == !has_voted);
      CHECK(fixture.portion.has_value() == has_voted);
    }
  }
}

TEST_CASE("the result of an adapted copy follows that of the final model", "[agent][session]") {
  HoldoutBench fixture(true);
  fixture.finish();
  REQUIRE(fixture.sent.size() == 1);
  CHECK_FALSE(std::get<Holdout>(fixture.sent[0]).adapted);
  REQUIRE(fixture.portion);
  CHECK(fixture.portion->adapted);
  CHECK(std::ranges::equal(*fixture.portion->parameters, fixture.other.at(1).parameters()));
  fixture.goodbye(GoodbyeReason::Finished, 1);
  CHECK_FALSE(fixture.exit);
  // A board that keeps the shared model has no result.
  const std::uint64_t samples = GENERATE(true, false) ? kHeld : 0;
  fixture.measured(samples);
  REQUIRE(fixture.sent.size() == (samples > 0 ? 2 : 1));
  CHECK(std::get<Goodbye>(fixture.sent.back()).reason == GoodbyeReason::Finished);
  if (samples == 0) return;
  const Holdout& told = std::get<Holdout>(fixture.sent[0]);
  CHECK(told.adapted);
  CHECK(told.digest == fixture.other.at(1).digest());
  CHECK(told.sums.samples == kHeld);
}

TEST_CASE("no adapted copy is evaluated before the end of the run", "[agent][session]") {
  HoldoutBench fixture(true);
  fixture.flagged_update(0);
  fixture.measured(kHeld);
  CHECK_FALSE(fixture.portion);
}

TEST_CASE("a slow adaptation does not cost the board's confirmation of the end",
          "[agent][session]") {
  HoldoutBench fixture(true);
  fixture.finish();
  int waited_s = 0;
  for (; !fixture.exit && waited_s < 1000; ++waited_s) {
    fixture.goodbye(GoodbyeReason::Finished, 1);
    fixture.pass(std::chrono::seconds(1));
  }
  // Half of round.deadline_max_s.
  CHECK(waited_s == Approx(60).margin(2));
  REQUIRE(fixture.last_sent<Goodbye>() != nullptr);
  CHECK(fixture.last_sent<Goodbye>()->reason == GoodbyeReason::Finished);
}

TEST_CASE("an agent reloads its data if the held-out share changes", "[agent][session]") {
  HoldoutBench fixture;
  fixture.holdout = 0.1;
  fixture.welcome(0);
  CHECK(fixture.loads == 2);
}

}  // namespace signet
