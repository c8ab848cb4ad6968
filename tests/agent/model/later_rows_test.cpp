#include "agent/model/later_rows.hpp"

#include <string>
#include <vector>

#include "agent/model/board_labels.hpp"
#include "agent/model/saved_first_rows.hpp"
#include "core/base/digest.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/wall_clock.hpp"
#include "core/predict/alarms/quiet_blocks.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/core/predict/fault_logs.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace later_rows_test {

constexpr std::size_t kDay = 1440;

/// A board whose job "j" has periods. Its log begins with one healthy day.
class Board {
 public:
  Board() {
    config_.model.file = folder_ / "m.safetensors";
    config_.data_path = folder_ / "log.csv";
    job.name = "j";
    job.data = model.card.data;
    job.data.input = {2};
    job.model = model.card.model;
  }

  Job job;
  TrainedModel model = faults_model();
  std::vector<int> values = std::vector(kDay, kHealthy);
  std::string periods;

  Dataset log() const {
    REQUIRE(write_file_atomically(config_.data_path, view_bytes(log_with(values))));
    REQUIRE(write_file_atomically(folder_ / "log.labels", view_bytes("from,to,label\n" + periods)));
    auto data = load_dataset(job.data, config_.data_path, Part::Train, machine_files());
    REQUIRE(data);
    return *std::move(data);
  }

  /// Only writes the model, like version 0.9.
  void install() const {
    REQUIRE(files().write(model, {.more = {{kOfferedKey, "1"}}}, BoardModels::Copy::Always));
  }
  /// Writes the model as a board does during its run.
  void train(RunId run) const {
    TrainedModel own = model_of(run);
    own.card.trained_period = {log_ms(0), log_ms(static_cast<int>(values.size()) - 1)};
    files().write_unused(own, {});
  }
  Choice offer(RunId run, bool forced = false) const {
    TrainedModel offered = model_of(run);
    Candidate candidate{job, std::move(offered.card), std::move(offered.parameters)};
    candidate.forced = forced;
    return choose_model(std::move(candidate), files(), later().training_rows_of(loader()), {});
  }
  void take(RunId run, bool forced = false) const {
    const Choice choice = offer(run, forced);
    INFO(choice.reason);
    REQUIRE(choice.outcome == OfferOutcome::Taken);
  }

  std::optional<FirstRows> first_rows() const {
    const auto in_use = read_stored(files().current(job.name));
    REQUIRE(in_use);
    return saved_first_rows(files(), *in_use);
  }
  LaterRows later() const { return {files(), config_}; }
  std::size_t trained_samples() const {
    const auto rest = later().training_rows(job, log());
    REQUIRE(rest);
    return rest->data->size();
  }
  std::optional<AlarmReport> report() const { return later().report(job, loader()); }
  void move_job_to(const std::string& path) { config_.job_paths["j"] = path; }
  std::string path_of_first_rows() const { return folder_ / "m.j.first_rows"; }

 private:
  BoardModels files() const { return {config_.model, "ada"}; }
  LoadSamples loader() const {
    return [this](const Job&) -> Result<BoardSamples> { return board_samples(log()); };
  }
  TrainedModel model_of(RunId run) const {
    TrainedModel of_run{model.card, make(model.card.model), model.parameters};
    of_run.card.job = job.name;
    of_run.card.run = to_hex(run.value);
    return of_run;
  }

  TemporaryFolder folder_;
  AgentConfig config_;
};

const FirstRows kFirstDay{log_ms(0), log_ms(kDay - 1)};

TEST_CASE("the first rows are those of the first model that the board has trained",
          "[agent][model]") {
  Board board;
  board.values.resize(2 * kDay, kHealthy);
  board.train(RunId{1});
  CHECK(!board.report());
  board.values.resize(GENERATE(2U, 3U) * kDay, kHealthy);  // The offer may come late.
  board.take(RunId{1});
  const FirstRows first{log_ms(0), log_ms(2 * kDay - 1)};
  CHECK(board.first_rows() == first);
  board.values.resize(4 * kDay, kHealthy);
  board.train(RunId{2});
  board.take(RunId{2});
  CHECK(board.first_rows() == first);
  board.take(RunId{1}, true);
  CHECK(board.first_rows() == first);
}

TEST_CASE("a board that was given its model has the oldest block as first rows", "[agent][model]") {
  Board board;
  board.values.resize(4 * kDay, kHealthy);
  fill(board.values, 100, 30, kLeaking);
  fill(board.values, 2 * kDay + 100, 30, kClogged);
  board.take(RunId{1});
  CHECK(!board.first_rows());
  CHECK(board.trained_samples() == 3 * kDay);
  CHECK(board.report() == AlarmReport{25, 11});
  board.train(RunId{2});
  board.take(RunId{2});
  CHECK(board.first_rows() == kFirstDay);
}

TEST_CASE("that block ends with the rows that the board had at that time", "[agent][model]") {
  Board board;
  board.values.resize(100);
  board.take(RunId{1});
  board.values.resize(kDay, kHealthy);
  fill(board.values, 200, 30, kClogged);
  CHECK(board.trained_samples() == 100);
}

TEST_CASE("the model of another job for the same log judges it", "[agent][model]") {
  Board board;
  board.train(RunId{1});
  board.take(RunId{1});
  board.values.resize(3 * kDay, kHealthy);
  fill(board.values, 2 * kDay + 100, 30, kClogged);
  board.job.name = "renamed";
  SECTION("and passes on its first rows") {
    CHECK(board.trained_samples() == 2 * kDay);
    CHECK(board.report() == AlarmReport{34, 7});
    board.train(RunId{2});
    board.take(RunId{2});
    CHECK(board.first_rows() == kFirstDay);
  }
  SECTION("but not that for another log") {
    board.move_job_to("other.csv");
    CHECK(board.trained_samples() == 3 * kDay);
    CHECK(!board.report());
  }
}

TEST_CASE("first rows that end after the board's clock are ignored", "[agent][model]") {
  Board board;
  board.model.card.trained_period = {log_ms(0), wall_clock().utc_ms + 400 * kMsPerDay};
  board.install();
  board.values.resize(2 * kDay, kHealthy);
  fill(board.values, 100, 30, kClogged);
  CHECK(board.trained_samples() == kDay);
  CHECK(board.report() == AlarmReport{50, 11});
}

TEST_CASE("the first rows of earlier versions pass to the next model", "[agent][model]") {
  Board board;
  board.values.resize(5 * kDay, kHealthy);
  board.model.card.trained_period = {log_ms(0), log_ms(3 * kDay - 1)};
  board.install();
  const auto write_old_file = [&](const std::string& text) {
    REQUIRE(write_file_atomically(board.path_of_first_rows(), view_bytes(text)));
  };
  FirstRows expected{log_ms(0), log_ms(3 * kDay - 1)};
  SECTION("0.9 has the trained period") {}
  SECTION("0.10 has a file") {
    expected.until_ms = log_ms(2 * kDay - 1);
    write_old_file(R"({"until_ms": )" + std::to_string(expected.until_ms) +
                   R"(, "normal_rows": 2880})");
  }
  SECTION("that file may be damaged") {
    write_old_file(R"({"until_ms": 1)");
  }
  SECTION("or lack an end") {
    write_old_file(R"({"trained_run": "0000000000000000"})");
    expected = kFirstDay;
  }
  board.take(RunId{2});
  CHECK(board.first_rows() == expected);
  CHECK(!exists(board.path_of_first_rows()));
}

TEST_CASE("a board takes a model that names its unmarked fault, unless that is a fifth of its rows",
          "[agent][model]") {
  const std::size_t rows = GENERATE(200U, 360U);
  Board board;
  fill(board.values, 100, rows, 14);  // too weak for the first model
  board.train(RunId{1});
  board.take(RunId{1});
  board.model.parameters.back() = 0.5F;
  const Choice choice = board.offer(RunId{2});
  CHECK(choice.outcome == (rows == 200 ? OfferOutcome::Taken : OfferOutcome::Declined));
  CHECK(choice.reason.ends_with(std::string("alarms in ") + (rows == 200 ? "13.9" : "25.0") +
                                " % of 1440 normal samples against the old model's 0.0 %"));
}

TEST_CASE("a board reports the share of its rows that unanswered alarms leave out",
          "[agent][model]") {
  Board board;
  CHECK(!board.report());
  fill(board.values, 100, 30, kClogged);
  board.train(RunId{1});
  board.take(RunId{1});
  CHECK(board.report() == AlarmReport());
  board.values.resize(11 * kDay, kHealthy);
  fill(board.values, 3 * kDay, 30, kClogged);     // eight days ago
  fill(board.values, 6 * kDay - 2, 4, kClogged);  // on two days
  fill(board.values, 8 * kDay + 9, 3, kClogged);
  fill(board.values, 10 * kDay, 2, kLeaking);
  CHECK(board.trained_samples() == 6 * kDay);
  CHECK(board.report() == AlarmReport{46, 1});
  board.values[10 * kDay + 2] = kLeaking;
  board.periods = period_line(8 * kDay, 8 * kDay + 60, "normal");
  CHECK(board.trained_samples() == 6 * kDay + 60);
  CHECK(board.report() == AlarmReport{46, 1});
}

TEST_CASE("a board reports the share of the last week that is named and unanswered",
          "[agent][model]") {
  Board board;
  const auto share = [&] { return board.report().value_or(AlarmReport()).unanswered_in_1000; };
  board.train(RunId{1});
  board.take(RunId{1});
  board.values.resize(kDay + 9, kHealthy);
  CHECK(!share());
  board.values.push_back(kHealthy);
  CHECK(share() == 0U);
  board.values.resize(10 * kDay, kHealthy);
  for (std::size_t i = 2 * kDay; i < 10 * kDay; i += 4) board.values[i] = kClogged;
  CHECK(board.report() == AlarmReport{80, 250});
  board.periods =
      period_line(8 * kDay, 9 * kDay, "normal") + period_line(9 * kDay, 10 * kDay, "clog");
  CHECK(share() == 179U);  // a quarter of five days in seven
}

TEST_CASE("the model in use finds its alarms after a change of the inputs", "[agent][model]") {
  Board board;
  board.train(RunId{1});
  board.take(RunId{1});
  board.values.resize(3 * kDay, kHealthy);
  fill(board.values, 2 * kDay + 100, 5, kClogged);
  board.job.data.feature_columns = {"b"};
  board.job.data.input = board.job.model.input = {1};
  CHECK(board.trained_samples() == 2 * kDay);
  CHECK(board.report() == AlarmReport{34, 2});
}

TEST_CASE("a fault that is clipped as an outlier is still an alarm", "[agent][model]") {
  Board board;
  for (std::size_t i = 0; i < kDay; i += 2) board.values[i] += 1;
  board.train(RunId{1});
  board.take(RunId{1});
  board.values.resize(4 * kDay, kHealthy);
  fill(board.values, 3 * kDay + 100, 4, 8000);
  REQUIRE(board.log().feature_ranges().front().high == 11);
  CHECK(board.trained_samples() == 3 * kDay);
  CHECK(board.report() == AlarmReport{25, 1});
}

TEST_CASE("rows that are left out hide no outlier of the others", "[agent][model]") {
  Board board;
  for (std::size_t i = 0; i < kDay; i += 2) board.values[i] += 1;
  board.values[701] = -100;
  board.train(RunId{1});
  board.take(RunId{1});
  const Dataset first_night = board.log();
  REQUIRE(first_night.feature_ranges().front().low == kHealthy);
  board.values.resize(kDay + 100, kClogged);
  REQUIRE(board.log().feature_ranges().front().low == -100);
  const auto rest = board.later().training_rows(board.job, board.log());
  REQUIRE(rest);
  CHECK((rest->data->features() == first_night.features()));
  CHECK(rest->data->origins().ms == first_night.origins().ms);
  CHECK(rest->data->notes().remarks.back().find("clipped") != std::string::npos);
}

}  // namespace later_rows_test
}  // namespace signet::test
