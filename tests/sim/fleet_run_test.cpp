#include <algorithm>

#include "core/base/random.hpp"
#include "simulation/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/rule_jobs.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {

namespace {

FleetResult run_fleet(const Job& job, FleetFaults faults = {}, std::uint64_t seed = 1,
                      Duration limit = std::chrono::hours(1)) {
  const Dataset test = test::make_blobs(300, test::kSmallFeatures, test::kSmallClasses, 1);
  auto fleet = Simulation::create(job, test::small_shards(job), test, faults, seed);
  REQUIRE(fleet);
  return (*fleet)->run(limit);
}

}  // namespace

TEST_CASE("a fleet without faults trains and ends with equal replicas", "[sim]") {
  const Job job = test::small_job();
  const auto result = run_fleet(job);
  for (const auto& v : result.violations) FAIL_CHECK(v);
  REQUIRE(result.summary);
  CHECK(result.rounds == job.stop.rounds);
  CHECK(result.summary->confirmed == 4);
  CHECK(result.summary->different == 0);
  CHECK(result.summary->digest == result.digest);
  for (const auto& report : result.reports) CHECK(report.voters == 4);
  REQUIRE_FALSE(result.evaluations.empty());
  CHECK(result.quality.score.accuracy > 0.95);
}

TEST_CASE("the same job and seed give the same digest, another seed another", "[sim]") {
  const auto first = run_fleet(test::small_job());
  const auto again = run_fleet(test::small_job());
  const auto other = run_fleet(test::small_job(2));
  CHECK(first.digest == again.digest);
  CHECK(first.digest != other.digest);
}

TEST_CASE("delays and the order of arrival do not change the result", "[sim]") {
  FleetFaults slow;
  slow.delay_min = std::chrono::milliseconds(1);
  slow.delay_max = std::chrono::milliseconds(400);
  slow.train_max = std::chrono::milliseconds(700);
  const auto quick = run_fleet(test::small_job());
  for (const std::uint64_t seed : {1U, 2U, 3U}) {
    const auto delayed = run_fleet(test::small_job(), slow, seed);
    CHECK(delayed.violations.empty());
    CHECK(delayed.digest == quick.digest);
  }
}

TEST_CASE("a coordinator that is killed and restarted reaches the digest of an undisturbed run",
          "[sim]") {
  const auto undisturbed = run_fleet(test::small_job());
  FleetFaults faults;
  faults.coordinator_crash = 0.01;
  std::uint64_t crashes = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const auto result = run_fleet(test::small_job(), faults, seed);
    INFO("seed " << seed);
    for (const auto& v : result.violations) FAIL_CHECK(v);
    REQUIRE(result.summary);
    CHECK(result.digest == undisturbed.digest);
    crashes += result.coordinator_crashes;
  }
  CHECK(crashes >= 20);
}

TEST_CASE("weighted votes end at the same digest, however often the coordinator dies", "[sim]") {
  Job job = test::small_job();
  job.weights = VoteWeights::Mismatch;
  const auto undisturbed = run_fleet(job);
  REQUIRE(undisturbed.summary);
  CHECK(undisturbed.digest != run_fleet(test::small_job()).digest);
  FleetFaults faults;
  faults.coordinator_crash = 0.01;
  std::uint64_t crashes = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    const auto result = run_fleet(job, faults, seed);
    for (const auto& v : result.violations) FAIL_CHECK(v);
    CHECK(result.digest == undisturbed.digest);
    crashes += result.coordinator_crashes;
  }
  CHECK(crashes >= 10);
}

TEST_CASE("every voting rule trains, and satisfies the referee through restarts", "[sim]") {
  FleetFaults faults;
  faults.coordinator_crash = 0.01;
  for (const std::string& lines : test::rule_examples()) {
    INFO(lines);
    const auto result = run_fleet(*test::job_with(lines), faults);
    for (const auto& v : result.violations) FAIL_CHECK(v);
    CHECK(result.coordinator_crashes > 0);
    REQUIRE_FALSE(result.evaluations.empty());
    CHECK(result.quality.score.accuracy > 0.9);
  }
}

TEST_CASE("every tie rule, zero rule and controller keeps replicas equal", "[sim]") {
  for (const TieRule tie : {TieRule::Random, TieRule::Hold, TieRule::Previous})
    for (const ZeroRule zero : {ZeroRule::Random, ZeroRule::Abstain})
      for (const auto controller :
           {ControllerKind::Guarded, ControllerKind::Paper, ControllerKind::InverseSqrt}) {
        Job job = test::small_job();
        job.tie = tie;
        job.training.zero = zero;
        job.rate.controller = controller;
        if (controller == ControllerKind::InverseSqrt) job.rate.value = 0.1;
        FleetFaults faults;
        faults.coordinator_crash = 0.005;
        const auto result = run_fleet(job, faults, 5);
        for (const auto& v : result.violations) FAIL_CHECK(v);
        REQUIRE(result.summary);
        CHECK(result.summary->different == 0);
        CHECK(result.rounds == job.stop.rounds);
      }
}

TEST_CASE("boards that name things differently share a body, and each has its own last layer",
          "[sim]") {
  Job job = test::small_job();
  LayerSpec body, tanh, last;
  body.units = 11;
  tanh.kind = LayerKind::Tanh;
  last.units = test::kSmallClasses;
  job.evaluate.holdout = 0.2;
  job.stop.rounds = 100;
  constexpr std::size_t kSamples = 200;
  const test::Blobs all =
      test::draw_blobs(4 * kSamples, test::kSmallFeatures, test::kSmallClasses, 1);
  std::vector<Dataset> shards;
  for (std::size_t i = 0; i < 4; ++i) {
    const auto values =
        all.values.begin() + static_cast<std::ptrdiff_t>(i * kSamples * test::kSmallFeatures);
    const auto labels = all.labels.begin() + static_cast<std::ptrdiff_t>(i * kSamples);
    std::vector<std::int32_t> own(labels, labels + kSamples);
    // The labels of two boards mean something else.
    if (i >= 2)
      for (std::int32_t& label : own) label = (label + 1) % static_cast<int>(test::kSmallClasses);
    shards.emplace_back(std::vector<std::size_t>{test::kSmallFeatures},
                        std::vector<float>(values, values + kSamples * test::kSmallFeatures),
                        std::move(own), std::vector<float>());
  }
  const auto run = [&](bool local) {
    last.local = local;
    last.trainable = !local;
    job.model.layers = {body, tanh, last};
    auto fleet = Simulation::create(job, shards, std::nullopt, {}, 1, {});
    REQUIRE(fleet);
    const FleetResult result = (*fleet)->run(std::chrono::hours(1));
    for (const auto& v : result.violations) FAIL_CHECK(v);
    REQUIRE(result.summary);
    CHECK(result.summary->different == 0);
    return result.by_boards.back().score.accuracy.value_or(0);
  };
  CHECK(run(false) < 0.7);
  CHECK(run(true) > 0.9);
}

TEST_CASE("a fleet begins with a given model, and its frozen layer does not change under faults",
          "[sim]") {
  Job job = test::small_job();
  LayerSpec body, tanh;
  body.units = 11;
  body.trainable = false;
  tanh.kind = LayerKind::Tanh;
  job.model.layers.insert(job.model.layers.begin(), {body, tanh});
  job.start = "given.safetensors";
  job.tie = TieRule::Hold;
  constexpr std::size_t kFrozen = 11 * test::kSmallFeatures + 11;
  FleetOptions options;
  Rng rng(3);
  options.start.resize(kFrozen + 12 * test::kSmallClasses);
  for (float& value : options.start) value = rng.uniform() - 0.5F;

  const auto run = [&](const FleetFaults& faults, std::uint64_t seed) {
    const Dataset test = test::make_blobs(300, test::kSmallFeatures, test::kSmallClasses, 1);
    auto fleet = Simulation::create(job, test::small_shards(job), test, faults, seed, options);
    REQUIRE(fleet);
    return (*fleet)->run(std::chrono::hours(1));
  };
  const auto undisturbed = run({}, 1);
  for (const auto& v : undisturbed.violations) FAIL_CHECK(v);
  REQUIRE(undisturbed.summary);
  CHECK(undisturbed.summary->confirmed == 4);
  CHECK(undisturbed.quality.score.accuracy > 0.9);
  const auto& x = undisturbed.parameters;
  REQUIRE(x.size() == options.start.size());
  CHECK(std::equal(x.begin(), x.begin() + kFrozen, options.start.begin()));
  for (std::size_t i = kFrozen; i < x.size(); ++i) CHECK(x[i] != options.start[i]);

  FleetFaults faults;
  faults.coordinator_crash = 0.01;
  faults.agent_crash = 0.002;
  faults.loss = 0.02;
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    INFO("seed " << seed);
    const auto result = run(faults, seed);
    for (const auto& v : result.violations) FAIL_CHECK(v);
    CHECK(result.summary.has_value());
    CHECK(std::equal(x.begin(), x.begin() + kFrozen, result.parameters.begin()));
  }
}

}  // namespace signet
