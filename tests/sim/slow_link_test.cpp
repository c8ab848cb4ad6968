#include "simulation/simulation.hpp"
#include "tests/sim/stub_trainer.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {
namespace slow_link_test {

constexpr std::size_t kDimension = 567'000;
constexpr double kMegabit = 125'000;  // bytes per second

/// Boards behind links of 1 Mbit/s, over which a vote or an update takes 0.57 s.
FleetResult train(std::uint64_t rounds, Duration late_max, std::uint64_t seed) {
  Job job = test::small_job();
  job.data.input = job.model.input = {999};
  job.data.classes = job.model.outputs = job.model.layers.front().units = kDimension / 1000;
  job.normalise = Normalise::All;
  job.stop.rounds = rounds;
  job.round.silence = std::chrono::seconds(10);
  job.round.agents = late_max == Duration{} ? 3 : 1;
  job.evaluate.every = 0;
  FleetFaults faults;
  faults.bandwidth = kMegabit;
  faults.delay_min = std::chrono::milliseconds(5);
  faults.delay_max = std::chrono::milliseconds(15);
  faults.train_max = std::chrono::milliseconds(300);
  faults.late_max = late_max;
  std::vector<Dataset> nothing;
  for (int i = 0; i < 3; ++i)
    nothing.emplace_back(std::vector<std::size_t>{1}, std::vector<float>(),
                         std::vector<std::int32_t>(), std::vector<float>());
  FleetOptions options;
  options.make_trainer = [](const Job& of, std::size_t agent) {
    return std::make_unique<test::StubTrainer>(of, kDimension, agent);
  };
  auto fleet = Simulation::create(job, std::move(nothing), std::nullopt, faults, seed, options);
  REQUIRE(fleet);
  FleetResult result = (*fleet)->run(std::chrono::hours(1));
  for (const auto& v : result.violations) FAIL_CHECK(v);
  REQUIRE(result.summary);
  CHECK(result.rounds == rounds);
  CHECK(result.summary->confirmed == 3);
  return result;
}

/// Bytes beside those of one bit a parameter and round, as a share of these.
double excess(std::uint64_t bytes, std::uint64_t rounds) {
  return static_cast<double>(bytes) / (static_cast<double>(rounds) * kDimension / 8) - 1;
}

TEST_CASE("a round needs one bit per parameter each way over a slow link", "[sim]") {
  for (const std::uint64_t seed : {1U, 2U}) {
    const FleetResult result = train(60, {}, seed);
    for (const AgentTraffic& agent : result.traffic) {
      INFO("seed " << seed << ", up " << agent.up / 60 << ", down " << agent.down / 60);
      CHECK(excess(agent.up, 60) < 0.05);
      CHECK(excess(agent.down, 60) < 0.05);
    }
  }
}

TEST_CASE("catching up over a slow link takes each update once", "[sim]") {
  for (const std::uint64_t seed : {1U, 2U, 3U, 4U}) {
    const FleetResult result = train(60, std::chrono::seconds(40), seed);
    for (const AgentTraffic& agent : result.traffic) {
      INFO("seed " << seed << ", down " << agent.down << " of " << 60 * kDimension / 8);
      CHECK(excess(agent.down, 60) < 0.1);
    }
  }
}

}  // namespace slow_link_test
}  // namespace signet
