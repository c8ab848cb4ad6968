// Rotated votes through the state machines, with the referee.
#include "simulation/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet::rotated_fleet_test {

struct Resets final : FleetObserver {
  void reported(const RoundReport& report) override { short_rounds += report.voters < 4 ? 1 : 0; }
  void evaluated(const Evaluated& /*evaluation*/) override {}
  void noted(const Note& note) override {
    if (note.text.find("has lost its carry") != std::string::npos) ++count;
    if (note.level == NoteLevel::Warning) warnings += note.text + "\n";
  }

  int count = 0, short_rounds = 0;
  std::string warnings;
};

/// Large enough for the checks of votes.
Job rotated_job() {
  Job job = test::small_job();
  job.feedback = FeedbackKind::Rotated;
  job.training.local_steps = 3;
  job.stop.rounds = 40;
  LayerSpec wide, relu;
  wide.units = 128;
  relu.kind = LayerKind::Relu;
  job.model.layers.insert(job.model.layers.begin(), {wide, relu});
  return job;
}

FleetResult run(const Job& job, Resets& resets, FleetFaults faults = {}, std::uint64_t seed = 1,
                LiarSpec liars = {}) {
  FleetOptions options;
  options.observer = &resets;
  options.liars = liars;
  const Dataset test = test::make_blobs(300, test::kSmallFeatures, test::kSmallClasses, 1);
  auto fleet = Simulation::create(job, test::small_shards(job), test, faults, seed, options);
  REQUIRE(fleet);
  FleetResult result = (*fleet)->run(std::chrono::hours(1));
  for (const auto& violation : result.violations) FAIL_CHECK(violation);
  REQUIRE(result.summary);
  CHECK(result.summary->different == 0);
  CHECK(result.rounds == job.stop.rounds);
  return result;
}

TEST_CASE("rotated votes end at the same digest, however often the coordinator dies", "[sim]") {
  Resets resets;
  const FleetResult undisturbed = run(rotated_job(), resets);
  CHECK(undisturbed.quality.score.accuracy > 0.95);
  CHECK(undisturbed.samples == std::uint64_t{40} * 4 * 3 * 16);
  CHECK(resets.warnings.empty());
  FleetFaults faults;
  faults.coordinator_crash = 0.03;
  std::uint64_t crashes = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const FleetResult result = run(rotated_job(), resets, faults, seed);
    CHECK(result.digest == undisturbed.digest);
    crashes += result.coordinator_crashes;
  }
  CHECK(crashes >= 50);
  CHECK(resets.count == 0);
}

TEST_CASE("late, lost and repeated messages cost rotated votes, but no carry", "[sim]") {
  Job job = rotated_job();
  job.round.deadline_min = job.round.deadline_max = std::chrono::milliseconds(400);
  FleetFaults faults;
  faults.loss = 0.1;
  faults.duplicate = 0.1;
  faults.delay_max = std::chrono::milliseconds(150);
  Resets resets;
  for (std::uint64_t seed = 1; seed <= 5; ++seed)
    CHECK(run(job, resets, faults, seed).quality.score.accuracy > 0.95);
  CHECK(resets.short_rounds >= 50);
  CHECK(resets.count == 0);
}

TEST_CASE("restarts of agents cause resets, and the run learns all the same", "[sim]") {
  FleetFaults faults;
  faults.agent_crash = 0.02;
  faults.restart_after = std::chrono::milliseconds(30);
  Resets resets;
  const FleetResult result = run(rotated_job(), resets, faults);
  CHECK(result.agent_crashes >= 4);
  CHECK((resets.count >= 1 && resets.count <= 5));
  CHECK(result.quality.score.accuracy > 0.95);
}

TEST_CASE("a liar among rotated votes is named", "[sim]") {
  for (const auto& [kind, reason] : {std::pair(LieKind::Flip, "they were damaged"),
                                     std::pair(LieKind::Bias, "it keeps pulling")}) {
    Resets resets;
    CHECK(run(rotated_job(), resets, {}, 1, {0.25, kind}).quality.score.accuracy > 0.95);
    CHECK(resets.warnings.starts_with(
        std::string("votes of agent agent-3 are left out (1 so far), because ") + reason));
  }
}

TEST_CASE("rotated votes train beside frozen and local layers", "[sim]") {
  const auto seed = GENERATE(range(1U, 11U));
  for (const bool local : {false, true}) {
    CAPTURE(seed, local);
    Job job = rotated_job();
    job.seed = seed;
    job.model.layers.back().trainable = false;
    job.model.layers.back().local = local;
    job.evaluate.holdout = 0.2;
    auto fleet = Simulation::create(job, test::small_shards(job), std::nullopt, {}, 1);
    REQUIRE(fleet);
    const FleetResult result = (*fleet)->run(std::chrono::hours(1));
    CHECK(result.violations.empty());
    CHECK(result.quality.score.accuracy > 0.95);
    if (local) CHECK(result.board_parameters.at(0).back() != result.parameters.back());
  }
}

}  // namespace signet::rotated_fleet_test
