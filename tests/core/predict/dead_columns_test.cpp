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

TEST_CASE("a column that was mostly empty in training is not dead", "[core][predict]") {
  const int empty = GENERATE(40, 60);
  const std::string trained = log_of("time,a,b", {{empty, {"10,"}}, {100 - empty, {"11,1"}}});
  DataSpec spec;
  spec.format = "csv";
  spec.ignored_columns = {"time"};
  const auto data = load_dataset(spec, "log.csv", Part::Any,
                                 files_of(Disk{{"log.csv", to_bytes(view_bytes(trained))}}));
  REQUIRE(data);
  TrainedModel model = faults_model();
  add_data_figures(model.card, model.parameters, *data);
  CHECK(answers_of(model, log_of("time,a,b", {{12, {"10,"}}})).letters ==
        (empty == 60 ? "nnnnnnnnnnnn" : "nnnnnnnnn---"));
}

TEST_CASE("a classifier without a normal class answers despite a dead column", "[core][predict]") {
  TrainedModel model = faults_model();
  model.card.data.normal_class.clear();
  model.card.data.label_column = "state";
  CHECK(answers_of(model, log_of("time,a,b", {{12, {",1"}}})).letters == "nnnnnnnnnnnn");
}

}  // namespace dead_columns_test
}  // namespace signet::test
