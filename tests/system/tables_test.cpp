// Real boards with tables that differ in scale, or have rare classes.
#include "tests/core/platform/words.hpp"
#include "tests/system/asking.hpp"

namespace signet {
namespace system_tables_test {

using namespace test;

/// A table with the columns noise, heat and state. The state is "on" above 20 degrees, and heat is
/// written in units of 1 / `gain` degrees.
std::string heat_table(std::uint64_t seed, double gain, double low = 15, double range = 10) {
  Rng rng(seed);
  std::string text = "noise,heat,state\n";
  for (int row = 0; row < 400; ++row) {
    const double noise = rng.uniform(), heat = low + range * double{rng.uniform()};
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

TEST_CASE("the same seed repeats a run with a carry, whatever the order of joining", "[system]") {
  const auto digest_after = [](const std::vector<std::size_t>& order) {
    Scene scene(boards(4));
    write_text(scene / "test.csv", heat_table(9, 1));
    write_text(scene.job(), "round.deadline_min_s = 100\n" + std::string(kHeatJob));
    auto coordinator = scene.start_coordinator({"--rounds", "150", "--data", scene / "test.csv"});
    std::vector<Process> agents;
    for (const std::size_t i : order) {
      const std::string name = Scene::name_of(i), file = scene / (name + ".csv");
      write_text(file, heat_table(i, 1, 15 + 2.5 * static_cast<double>(i), 2.5));
      agents.push_back(scene.start_agent(i, {"--data", file, "--shard", "0/1"}));
      require_soon(scene,
                   [&] { return coordinator.err().find(name + " joined") != std::string::npos; });
    }
    const auto figures = require_finish(scene, coordinator, agents);
    CHECK(words_missing(coordinator.err(), {"uses the voting rule \"votes with a carry\""}) == "");
    return figures.at("digest");
  };
  CHECK(digest_after({0, 1, 2, 3}) == digest_after({2, 3, 1, 0}));
}

/// One row in twenty is a failure, with a wear that is a little higher than usual.
std::string wear_table(std::uint64_t seed) {
  Rng rng(seed);
  std::string text = "wear,state\n";
  for (int row = 0; row < 2000; ++row) {
    const bool fails = row % 20 == 0;
    const double wear = double{rng.uniform()} + double{rng.uniform()} + (fails ? 0.6 : 0);
    text += std::to_string(wear) + (fails ? ",failure\n" : ",ok\n");
  }
  return text;
}

std::string wear_job(const std::string& more) {
  return more + R"(
name = "wear"
data = { format = "csv", label = "state", classes = ["ok", "failure"] }
model.input = [1]
model.layers = [{ type = "dense", units = 2 }]
round.agents = 2
stop.rounds = 400
)";
}

/// A whole run. Returns the final table.
std::string train(Scene& scene, const std::string& job, const Words& tables,
                  const std::string& test = "") {
  write_text(scene.job(), job);
  auto coordinator = scene.start_coordinator({"--fresh", "--data", test});
  auto agents = start_with_tables(scene, tables);
  require_finish(scene, coordinator, agents);
  return coordinator.out();
}

TEST_CASE("a run reports a rare class that it misses, and finds more of it when balanced",
          "[system]") {
  Scene scene(boards(2));
  const std::string test = scene / "test.csv";
  write_text(test, wear_table(9));
  const Words tables{wear_table(1), wear_table(2)};
  CHECK(words_missing(train(scene, wear_job(""), tables, test),
                      {"trivial answer               95.00 %  (always 'ok')", "'failure': recall",
                       "WARNING", "training.balance_classes"}) == "");
  const auto missed = scene.figures().at("quality");
  auto saved = ask(scene, {"status", "--json", "--state", scene.state()});
  require_exit(scene, saved, 9);
  CHECK(nlohmann::json::parse(saved.out()).at("quality") == missed);
  const std::string offered =
      missed.at("is_earlier") == true ? scene / "run.best.safetensors" : scene.model();
  const auto evaluated =
      nlohmann::json::parse(answer(scene, {"evaluate", offered, test, "--json"}));
  const auto& rare = missed.at("rare_classes").at(0);
  CHECK(evaluated.at("trivial_accuracy") == 0.95);
  CHECK(rare.at("samples") == 100);
  CHECK(rare.at("recall") == evaluated.at("classes").at(1).at("recall"));

  const std::string table =
      train(scene, wear_job("training.balance_classes = \"yes\""), tables, test);
  CHECK(table.find("training.balance_classes") == std::string::npos);
  const auto found = scene.figures().at("quality").at("rare_classes").at(0);
  CHECK(found.at("recall").get<double>() > rare.at("recall").get<double>() + 0.1);
  CHECK(found.at("precision").get<double>() > 0.1);
}

TEST_CASE("a run that ends worse than its starting model says so", "[system]") {
  Scene scene(boards(2));
  const std::string test = scene / "test.csv";
  write_text(test, wear_table(9));
  train(scene, wear_job(""), {wear_table(1), wear_table(2)}, test);
  const double start = scene.figures().at("test_accuracy");
  std::filesystem::copy_file(scene.model(), scene / "start.safetensors");
  const std::string job = wear_job("model.start = \"start.safetensors\"\nevaluate.holdout = 0.2");
  CHECK(train(scene, job, {wear_table(3), wear_table(4)}).find("before training") ==
        std::string::npos);
  const auto held_out = scene.figures().at("quality");
  CHECK(held_out.at("trivial_accuracy").get<double>() == Approx(0.95).margin(0.03));
  CHECK(held_out.at("worst_accuracy") <= held_out.at("accuracy"));

  // Labels that contradict the model.
  std::string other = "wear,state\n";
  for (int row = 0; row < 400; ++row)
    other += std::to_string(row / 200.0) + (row % 4 == 0 ? ",ok\n" : ",failure\n");
  CHECK(words_missing(train(scene, job, {other, other}, test),
                      {"starting model", "worse than before training", "no better than"}) == "");
  CHECK(scene.figures().at("quality").at("start_accuracy") == start);
}

/// A level that changes slowly around `site`, and its next value.
std::string level_table(std::uint64_t seed, double site) {
  Rng rng(seed);
  std::string text = "level,next\n";
  double level = 0;
  for (int row = 0; row < 3000; ++row) {
    text += std::to_string(site * (1 + level)) + ",";
    level = 0.95 * level + 0.1 * (double{rng.uniform()} - 0.5);
    text += std::to_string(site * (1 + level)) + "\n";
  }
  return text;
}

TEST_CASE("a forecast is compared with the last value, on test data and on held-out samples",
          "[system]") {
  Scene scene(boards(2));
  const std::string test = scene / "test.csv", job = R"(name = "level"
data = { format = "csv", targets = ["next"], window = { rows = 2 } }
round.agents = 2
stop.rounds = 12
evaluate.holdout = 0.3
rate = { controller = "fixed", value = 1e-6 }
[model]
input = [1, 2]
loss = "mean_squared_error"
layers = [{ type = "flatten" }, { type = "dense", units = 1 }]
)";
  write_text(test, level_table(9, 100));
  // The next value differs by noise of variance 10^2 / 12, and by a twentieth of the level.
  const auto last_value = Approx(8.55).epsilon(0.15);
  const Words tables{level_table(1, 100), level_table(2, 100)};
  for (const std::string& data : {test, std::string()}) {
    CHECK(words_missing(train(scene, job, tables, data),
                        {data.empty() ? "median or last value" : "the last value of 'level'",
                         "worst board", "no better than the trivial answer"}) == "");
    CHECK(scene.figures().at("quality").at("trivial_loss").get<double>() == last_value);
  }
  CHECK(words_missing(answer(scene, {"evaluate", scene.model(), test}),
                      {"the last value of 'level'", "WARNING"}) == "");
}

/// y = x + 5 site, with x from 0 to site.
std::string site_table(std::uint64_t seed, double site, bool x_first) {
  Rng rng(seed);
  std::string text = x_first ? "x,noise,y\n" : "noise,x,y\n";
  for (int row = 0; row < 400; ++row) {
    const double share = rng.uniform();
    const std::string x = std::to_string(site * share), noise = std::to_string(rng.uniform());
    text += (x_first ? x : noise) + "," + (x_first ? noise : x) + "," +
            std::to_string(site * (5 + share)) + "\n";
  }
  return text;
}

TEST_CASE("boards of any scale share a model if each normalises by its own figures", "[system]") {
  Scene scene(boards(3));
  const std::string job = R"(name = "sites"
data = { format = "csv", targets = ["y"], normalise = "board" }
round.agents = 3
stop.rounds = 600
[model]
input = [2]
loss = "mean_squared_error"
layers = [{ type = "dense", units = 1 }]
)";
  const std::vector<double> sites{0.01, 1, 5000};
  const std::string test = scene / "test.csv";
  const auto model_of = [&](std::size_t i) { return scene / (Scene::name_of(i) + ".safetensors"); };
  Words tables;
  for (std::size_t i = 0; i < sites.size(); ++i) {
    tables.push_back(site_table(i, sites[i], i != 1));
    scene.configure(i, "model.file = \"" + model_of(i) + "\"\n");
  }
  write_text(test, site_table(9, 70, false));
  train(scene, job, tables, test);
  const auto quality = scene.figures().at("quality");
  CHECK(quality.at("loss").get<double>() < 0.01 * quality.at("trivial_loss").get<double>());
  CHECK(scene.story().find("its column") == std::string::npos);
  for (std::size_t i = 0; i < sites.size(); ++i) {
    write_text(scene / "new.csv", site_table(10, sites[i], true));
    const auto judged = nlohmann::json::parse(
        answer(scene, {"evaluate", model_of(i), scene / "new.csv", "--json"}));
    CHECK(judged.at("targets").at(0).at("r2").get<double>() > 0.99);
  }
  auto refused = ask(scene, {"predict", scene.model(), test});
  require_exit(scene, refused, 3);
  CHECK(refused.says("use the model that the board stores"));

  std::filesystem::copy_file(scene.model(), scene / "start.safetensors");
  train(scene, job + "start = \"start.safetensors\"\n", tables, test);
  CHECK(scene.figures().at("quality").at("start_loss") == quality.at("loss"));
}

}  // namespace system_tables_test
}  // namespace signet
