#include "tests/system/scene.hpp"

namespace signet {
namespace system_rotated_test {

using namespace test;

/// Large enough for the checks of votes, and for saving the votes in place of the remainder.
JobKnobs wide_job() {
  JobKnobs knobs;
  knobs.hidden = 512;
  knobs.rounds = 200;
  return knobs;
}

void use_rotated_votes(const Scene& scene, const JobKnobs& knobs) {
  write_text(scene.job(), job_text(knobs) + "\n[vote]\nfeedback = \"rotated\"\n");
}

TEST_CASE("rotated votes survive a restarted agent and a lost vote", "[system]") {
  JobKnobs knobs = wide_job();
  knobs.rounds = 1'000'000;
  knobs.deadline_min_s = 1;
  Scene scene(knobs);
  use_rotated_votes(scene, knobs);
  auto coordinator = scene.start_coordinator();
  auto agents = scene.start_agents();
  const std::uint64_t round = await_rounds(scene, coordinator, 0, 3);
  agents[2].signal(SIGSTOP);
  require_soon(scene, [&] { return coordinator.says("closes without agent-2"); });
  agents[2].signal(SIGCONT);
  agents[1].kill();
  agents[1] = scene.start_agent(1);
  require_soon(scene, [&] { return coordinator.says("has lost its carry"); });
  await_rounds(scene, coordinator, round, 30);
  const auto ending = finish_soon(scene, coordinator, agents);
  INFO(scene.story());
  CHECK(ending.finished.at("agents") == 4);
  CHECK(ending.finished.at("test_accuracy").get<double>() > 0.9);
}

TEST_CASE("rotated votes end at the digest of an undisturbed run after kills of the coordinator",
          "[system]") {
  const JobKnobs knobs = wide_job();
  Scene scene(knobs), quiet(knobs);
  use_rotated_votes(scene, knobs);
  use_rotated_votes(quiet, knobs);
  auto coordinator = scene.start_coordinator();
  auto agents = scene.start_agents();
  std::uint64_t round = 0;
  for (int death = 0; death < 3; ++death) {
    round = await_rounds(scene, coordinator, round, 2);
    coordinator.kill();
    coordinator = scene.start_coordinator();
    require_soon(scene, [&] { return coordinator.says("resuming run"); });
  }
  const auto figures = require_finish(scene, coordinator, agents);
  CHECK(figures.at("replicas_equal") == true);
  CHECK(figures.at("digest") == undisturbed(quiet).at("digest"));
}

}  // namespace system_rotated_test
}  // namespace signet
