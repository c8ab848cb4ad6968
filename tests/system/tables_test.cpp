// Real boards with tables that differ in scale, or have rare classes.
#include "tests/core/platform/words.hpp"
#include "tests/system/asking.hpp"

namespace signet {
namespace system_tables_test {

using namespace test;

/// A table with the columns noise, heat and state. The state is "on" above 20 degrees, and heat is
/// written in units of 1 / `gain` degrees.
std::string heat_table(std::uint64_t seed, double gain) {
  Rng rng(seed);
  std::string text = "noise,heat,state\n";
  for (int row = 0; row < 400; ++row) {
    const double noise = rng.uniform(), heat = 15 + 10 * double{rng.uniform()};
    text += std::to_string(noise) + "," + std::to_string(gain * heat) +
            (heat > 20 ? ",on\n" : ",off\n");
  }
  return text;
}

JobKnobs boards(unsigned count) {
  JobKnobs knobs;
  knobs.agents = count;
  return knobs;
}

/// Starts an agent for each table.
std::vector<Process> start_with_tables(Scene& scene, const Words& tables) {
  std::vector<Process> agents;
  for (std::size_t i = 0; i < tables.size(); ++i) {
    const std::string file = scene / (Scene::name_of(i) + ".csv");
    write_text(file, tables[i]);
    agents.push_back(scene.start_agent(i, {"--data", file, "--shard", "0/1"}));
  }
  return agents;
}

constexpr const char* kHeatJob = R"(name = "heat"
model = { input = [2], layers = [{ type = "dense", units = 2 }] }
round.agents = 4
stop.rounds = 1000000
[data]
format = "csv"
label = "state"
classes = ["off", "on"]
)";

TEST_CASE("a board with another unit is named with the column, and the others learn", "[system]") {
  Scene scene(boards(4));
  write_text(scene.job(), kHeatJob);
  write_text(scene / "test.csv", heat_table(9, 1));
  auto coordinator = scene.start_coordinator({"--progress", "line", "--data", scene / "test.csv"});
  auto agents = start_with_tables(
      scene, {heat_table(1, 1), heat_table(2, 1000), heat_table(3, 1), heat_table(4, 1)});
  await_rounds(scene, coordinator, 0, 300);
  CHECK(words_missing(coordinator.err(), {"agent agent-1: its column 'heat' is ", "times as large",
                                          "left out of the normalisation"}) == "");
  CHECK(words_missing(agent(scene, 1).at("remark"), {"column 'heat'", "times as large"}) == "");
  CHECK(agent(scene, 0).at("remark").get<std::string>().find("column") == std::string::npos);
  CHECK(stop_here(scene, coordinator).at("test_accuracy").get<double>() > 0.93);
}

}  // namespace system_tables_test
}  // namespace signet
