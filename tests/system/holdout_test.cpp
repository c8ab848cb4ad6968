#include "tests/system/scene.hpp"

namespace signet {
namespace system_holdout_test {

using namespace test;

/// A fleet whose coordinator has no test data, and whose boards hold out a fifth of theirs.
void hold_out(const Scene& scene, const JobKnobs& knobs) {
  write_text(scene.job(), job_text(knobs) + "holdout = 0.2\n");
}
const Words kWithoutTestData{"--progress", "line", "--data", ""};

TEST_CASE("a fleet without test data reports the accuracy of its model", "[system]") {
  Scene scene;
  hold_out(scene, {});
  auto coordinator = scene.start_coordinator(kWithoutTestData);
  auto agents = scene.start_agents();
  const auto figures = require_finish(scene, coordinator, agents);
  INFO(scene.story());
  CHECK(figures.at("holdout_boards") == 4);
  CHECK(figures.at("test_accuracy").get<double>() > 0.9);
  CHECK(figures.at("replicas_equal") == true);
  CHECK(coordinator.says("on the held-out samples of"));
}

TEST_CASE("a restarted coordinator continues with the previous evaluations by boards", "[system]") {
  JobKnobs knobs = endless_job();
  knobs.evaluate_every = 10;
  Scene scene(knobs);
  hold_out(scene, knobs);
  auto coordinator = scene.start_coordinator(kWithoutTestData);
  auto agents = scene.start_agents();
  await_rounds(scene, coordinator, 0, 50);
  coordinator.kill();
  // From now on a run that learns nothing more ends, and this one has learned what there is.
  knobs.rounds = 100'000;
  std::string text = job_text(knobs) + "holdout = 0.2\n";
  text.replace(text.find("[stop]\n"), 7, "[stop]\npatience = 10\n");
  write_text(scene.job(), text);
  coordinator = scene.start_coordinator(kWithoutTestData);
  const auto figures = require_finish(scene, coordinator, agents);
  CHECK(figures.at("ended") == "no better test accuracy in 10 evaluations");
  CHECK(figures.at("test_accuracy").get<double>() > 0.9);
}

}  // namespace system_holdout_test
}  // namespace signet
