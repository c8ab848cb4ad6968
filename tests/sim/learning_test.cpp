// Both rules learn in each situation of a fleet, with ten seeds, and count all honest boards.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "simulation/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/synthetic.hpp"

namespace signet::learning_test {

constexpr std::size_t kBoards = 4, kTest = kBoards, kInputs = 6;

// Each gives the samples of a board, or those of the test.

Dataset blobs(std::size_t board, std::uint64_t seed) {
  return test::make_blobs(1500, kInputs, 3, seed).shard(board, kBoards + 1);
}

/// The targets have a deviation of 3.7, of which 0.1 is noise.
Dataset line(std::size_t board, std::uint64_t seed) {
  Rng rng(mix(seed, board));
  std::vector<float> inputs, targets;
  for (int row = 0; row < 500; ++row) {
    for (std::size_t i = 0; i < kInputs; ++i) inputs.push_back(static_cast<float>(rng.normal()));
    const auto x = std::span(inputs).last(kInputs);
    targets.push_back(x[0] + 2 * x[1] + 3 * x[2] + 5 + static_cast<float>(rng.normal() / 10));
  }
  return {{kInputs}, std::move(inputs), {}, std::move(targets)};
}

/// Steady readings, which fall to 0 in ten rows of the first board, and in half of the test.
Dataset stall(std::size_t board, std::uint64_t seed) {
  Rng rng(mix(seed, board));
  const std::size_t rows = board == kTest ? 200 : 12'000;
  const std::size_t stalled = board == kTest ? 100 : board == 0 ? 10 : 0;
  std::vector<float> inputs;
  std::vector<std::int32_t> labels;
  for (std::size_t row = 0; row < rows; ++row) {
    labels.push_back(row < stalled ? 1 : 0);
    for (std::size_t i = 0; i < kInputs; ++i)
      inputs.push_back((row < stalled ? 0.0F : 1.0F) + (rng.uniform() - 0.5F) / 200);
  }
  return {{kInputs}, std::move(inputs), std::move(labels), {}};
}

const std::string kClassifier = R"(data = { format = "csv", label = "label", classes = 3 }
model.layers = [{ type = "dense", units = 128 }, { type = "relu" }, { type = "dense", units = 3 }]
training.batch = 16
)";
const std::string kLocalLayer = R"(data = { format = "csv", label = "label", classes = 3 }
model.layers = [{ type = "dense", units = 128 }, { type = "relu" },
                { type = "dense", units = 3, trainable = "local" }]
training.batch = 16
evaluate.holdout = 0.2
)";
const std::string kRegression = R"(data = { format = "csv", targets = ["y"] }
model.loss = "mean_squared_error"
model.layers = [{ type = "dense", units = 128 }, { type = "relu" }, { type = "dense", units = 1 }]
training.batch = 16
)";
const std::string kFaults = R"(data = { format = "csv", label = "label", classes = 2 }
model.layers = [{ type = "dense", units = 128 }, { type = "relu" }, { type = "dense", units = 2 }]
)";

enum class FirstBoard { Ordinary, Lost, Slow };

struct Situation {
  const char* name;
  const std::string& job;
  Dataset (*data)(std::size_t board, std::uint64_t seed);
  FirstBoard first = FirstBoard::Ordinary;
};

const std::array kSituations{Situation{"a plain classifier", kClassifier, blobs},
                             Situation{"a regression", kRegression, line},
                             Situation{"local layers", kLocalLayer, blobs},
                             Situation{"a lost board", kRegression, line, FirstBoard::Lost},
                             Situation{"a slow board", kRegression, line, FirstBoard::Slow},
                             Situation{"one board with a rare, strong fault", kFaults, stall}};

struct Complaints final : FleetObserver {
  void reported(const RoundReport& /*report*/) override {}
  void evaluated(const Evaluated& /*evaluation*/) override {}
  void noted(const Note& note) override {
    if (note.text.find("left out (4 so far)") != std::string::npos) text += note.text + "\n";
  }

  std::string text;
};

void check_run(const Situation& situation, bool rotates, std::uint64_t seed) {
  // A regression needs the default number of rounds. The manual advises a quarter for rotated
  // votes.
  const std::uint64_t usual_rounds = situation.data == line ? StopSpec().rounds : 240;
  const std::uint64_t rounds = rotates ? usual_rounds / 4 : usual_rounds;
  const auto job = parse_job("name = 'learning'\nmodel.input = [6]\n" + situation.job +
                                 (rotates ? "vote.feedback = 'rotated'\n" : "") + "seed = " +
                                 std::to_string(seed) + "\nstop.rounds = " + std::to_string(rounds),
                             "job");
  REQUIRE(job);
  std::vector<Dataset> boards;
  for (std::size_t board = 0; board < kBoards; ++board)
    boards.push_back(situation.data(board, seed));
  std::optional<Dataset> test;
  if (!job->evaluate.holdout) test = situation.data(kTest, seed);
  Complaints complaints;
  FleetOptions options;
  options.observer = &complaints;
  options.checks_sample = true;
  if (situation.first == FirstBoard::Lost) options.presence.away = {3, rounds};
  if (situation.first == FirstBoard::Slow) options.slowness = std::chrono::seconds(1);
  auto fleet = Simulation::create(*job, std::move(boards), std::move(test), {}, seed, options);
  REQUIRE(fleet);

  const FleetResult result = (*fleet)->run(std::chrono::hours(1));
  CHECK(result.violations.empty());
  CHECK(complaints.text.empty());
  const auto full_rounds = std::ranges::count(result.reports, kBoards, &RoundReport::voters);
  CHECK(std::cmp_equal(full_rounds, situation.first == FirstBoard::Lost ? 3 : rounds));
  if (has_accuracy(job->model.loss)) {
    CHECK(result.quality.score.accuracy > 0.95);
  } else {
    REQUIRE(result.last.mean_error);
    CHECK(result.last.mean_error < 0.2);  // the noise alone gives 0.08, and the mean target 3
  }
}

TEST_CASE("both rules learn with plain, lost, slow and lonely boards", "[sim]") {
  for (const Situation& situation : kSituations)
    for (const bool rotates : {false, true})
      for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        CAPTURE(situation.name, rotates, seed);
        check_run(situation, rotates, seed);
      }
}

}  // namespace signet::learning_test
