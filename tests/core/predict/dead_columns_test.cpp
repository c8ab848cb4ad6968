#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "core/input/load.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/predict.hpp"
#include "tests/core/predict/fault_logs.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace dead_columns_test {

/// `count` rows with these cells after the time.
struct Rows {
  int count;
  std::vector<std::string> cells;  // They take turns.
};

std::string log_of(const std::string& header, const std::vector<Rows>& parts) {
  std::string log = header + "\n";
  std::int64_t minute = 0;
  for (const Rows& part : parts)
    for (int i = 0; i < part.count; ++i)
      log += iso_text(log_time(minute++ * kMinuteMs)) + "," +
             part.cells[static_cast<std::size_t>(i) % part.cells.size()] + "\n";
  return log;
}

struct Answers {
  std::string letters;  ///< for each row: the first letter of its class, or '-'
  std::string output, warnings;
};

Answers answers_of(const TrainedModel& model, const std::string& log) {
  const Disk disk{{"m", file_of(model)}, {"log.csv", to_bytes(view_bytes(log))}};
  Answers answers;
  PredictIo io;
  io.files = files_of(disk);
  io.write = [&](std::string_view more) -> Result<bool> {
    answers.output += more;
    return true;
  };
  io.warn = [&](const std::string& text) { answers.warnings += text + "\n"; };
  io.fail = [](const std::string& error) { FAIL(error); };
  PredictOptions options;
  options.model = "m";
  options.data = "log.csv";
  options.json = true;
  CHECK(predict(options, io) == ExitCode::Done);
  std::istringstream lines(answers.output);
  const std::string key = R"("class": ")";
  for (std::string line; std::getline(lines, line);)
    answers.letters +=
        line.find(key) == std::string::npos ? '-' : line[line.find(key) + key.size()];
  return answers;
}

TEST_CASE("a row with a dead column is not called normal", "[core][predict]") {
  const Answers answers = answers_of(
      faults_model(), log_of("time,a,b", {{2, {"10,1"}}, {9, {",1"}}, {3, {",1"}}, {2, {"10,1"}}}));
  CHECK(answers.letters == "nnnnnnnnnnn---nn");
  CHECK(answers.output.find("column 'a' has no values, and may hide a fault") != std::string::npos);
  CHECK(answers.warnings.find("so no row is called normal") != std::string::npos);
}

TEST_CASE("a fault that the other columns show is named beside a dead one", "[core][predict]") {
  const std::string log = log_of("time,a,b", {{10, {"10,"}}, {2, {"20,"}}, {1, {"10,"}}});
  CHECK(answers_of(faults_model(), log).letters == "nnnnnnnnn-cc-");
}

TEST_CASE("a column is dead in one group while another has values", "[core][predict]") {
  TrainedModel model = faults_model();
  model.card.data.series.group_column = "pump";
  const std::string log = log_of("time,pump,a,b", {{22, {"x,,1", "y,10,1"}}});
  CHECK(answers_of(model, log).letters == std::string(18, 'n') + "-n-n");
}

/// The model of a board with this training log, as its file has it.
TrainedModel trained_on(const std::string& log, const std::string& group = "") {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = {"a", "b"};
  spec.series.group_column = group;
  const auto data = load_dataset(spec, "log.csv", Part::Any,
                                 files_of(Disk{{"log.csv", to_bytes(view_bytes(log))}}));
  REQUIRE(data);
  TrainedModel model = faults_model();
  model.card.data.series.group_column = group;
  add_data_figures(model.card, model.parameters, *data);
  return model;
}

/// A log in which the column b has these gaps. It ends with a gap of `open` rows.
std::string log_with_gaps(const std::vector<int>& ended, int open = 0) {
  std::vector<Rows> parts{{5, {"10,1"}}};
  for (const int rows : ended) parts.insert(parts.end(), {{rows, {"10,"}}, {5, {"11,1"}}});
  parts.push_back({open, {"10,"}});
  return log_of("time,a,b", parts);
}

/// The number of rows without b that are called normal, of 200.
std::ptrdiff_t answered_rows(const TrainedModel& model) {
  const std::string letters = answers_of(model, log_of("time,a,b", {{200, {"10,"}}})).letters;
  REQUIRE(letters.size() == 200);
  return std::ranges::count(letters, 'n');
}

TEST_CASE("neither a death nor a repair becomes a usual gap", "[core][predict]") {
  CHECK(answered_rows(trained_on(log_with_gaps({}, 900))) == 9);
  CHECK(answered_rows(trained_on(log_with_gaps({900}))) == 9);
  CHECK(answered_rows(trained_on(log_with_gaps({300, 1, 400, 2, 1}, 900))) == 9);
}

TEST_CASE("a column is dead once its gap is clearly longer than its pauses", "[core][predict]") {
  CHECK(answered_rows(trained_on(log_with_gaps({40, 44, 42}))) == 60);
  CHECK(answered_rows(trained_on(log_with_gaps({40, 700, 40, 40, 3}, 900))) == 60);
  CHECK(answered_rows(trained_on(log_with_gaps({6, 6, 6, 6}))) == 9);
}

TEST_CASE("a sensor that a board never had is not dead, but one that it has lost is",
          "[core][predict]") {
  const std::string empty = log_of("time,a,b", {{50, {"10,"}}});
  const TrainedModel without = trained_on(empty);
  const auto after = [&](const TrainedModel& earlier) {
    TrainedModel next = trained_on(empty);
    inherit_silences(earlier.card.rows.usual, {}, next.card.rows.usual);
    return next;
  };
  CHECK(answered_rows(without) == 200);
  CHECK(answered_rows(after(without)) == 200);
  CHECK(answered_rows(after(faults_model())) == 200);
  CHECK(answered_rows(after(after(trained_on(log_with_gaps({}))))) == 9);
  CHECK(answered_rows(after(after(trained_on(log_with_gaps({20, 20, 20}))))) == 30);
}

TEST_CASE("each group has its own usual gaps", "[core][predict]") {
  // x pauses three times, y never does, and z lacks the sensor.
  std::vector<Rows> parts;
  for (int night = 0; night < 3; ++night)
    parts.insert(parts.end(), {{60, {"x,10,", "y,10,1", "z,10,"}}, {3, {"x,10,1"}}});
  const TrainedModel model = trained_on(log_of("time,pump,a,b", parts), "pump");
  for (const auto& [pump, rows] : {std::pair("x", 30), {"y", 9}, {"z", 50}, {"new", 30}}) {
    const std::string log = log_of("time,pump,a,b", {{50, {pump + std::string(",10,")}}});
    CHECK(std::ranges::count(answers_of(model, log).letters, 'n') == rows);
  }
}

/// `model` after a file of 0.12 with these further keys.
TrainedModel as_released(TrainedModel model, const Metadata& more = {}) {
  Metadata metadata = to_metadata(model.card);
  REQUIRE(std::erase_if(metadata, [](const auto& key) { return key.first == "usual_gaps"; }) == 1);
  metadata.insert(metadata.end(), more.begin(), more.end());
  const auto card = card_from_metadata(metadata, nullptr);
  REQUIRE(card);
  model.card = *card;
  return model;
}

TEST_CASE("the files of earlier releases keep their dead columns", "[core][predict]") {
  const std::string pausing = log_with_gaps({40, 40, 40});
  CHECK(answered_rows(as_released(trained_on(pausing))) == 9);
  CHECK(answered_rows(as_released(trained_on(pausing), {{"mostly_empty", R"(["b"])"}})) == 200);
  CHECK(answered_rows(as_released(trained_on(log_of("time,a,b", {{50, {"10,"}}})))) == 200);
}

TEST_CASE("damaged gaps in a model file are refused", "[core][predict]") {
  for (const char* text : {"[]", R"({"x": {}})", R"({"1": 2})", R"({"1": {"b": -3}})"}) {
    Metadata metadata = to_metadata(faults_model().card);
    std::ranges::find(metadata, "usual_gaps", &Metadata::value_type::first)->second = text;
    const auto card = card_from_metadata(metadata, nullptr);
    REQUIRE_FALSE(card);
    CHECK(card.error().message.contains("usual_gaps"));
  }
}

TEST_CASE("a classifier without a normal class answers despite a dead column", "[core][predict]") {
  TrainedModel model = faults_model();
  model.card.data.normal_class.clear();
  model.card.data.label_column = "state";
  CHECK(answers_of(model, log_of("time,a,b", {{12, {",1"}}})).letters == "nnnnnnnnnnnn");
}

}  // namespace dead_columns_test
}  // namespace signet::test
