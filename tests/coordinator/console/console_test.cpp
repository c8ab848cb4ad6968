#include <limits>
#include <string>

#include <nlohmann/json.hpp>

#include "coordinator/console/progress.hpp"
#include "coordinator/console/report.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace console_test {

FinalReport sample_report() {
  FinalReport report;
  report.summary.why = "20 rounds done";
  report.summary.next_round = RoundId{20};
  report.summary.digest = 0xabc;
  report.summary.elapsed_s = 4;
  report.summary.agents = report.summary.confirmed = 2;
  report.run = "00000000000000aa";
  report.bytes_up_per_agent = 1000;
  report.bytes_down_per_agent = 1500;
  report.seed = 7;
  report.dimension = 1000;
  report.rounds = 20;
  report.rounds_since_start = 10;
  report.seconds_since_start = 2;
  report.last = report.quality.score = {0.875, 0.5};
  report.model_path = "m.safetensors";
  return report;
}

TEST_CASE("bytes and times are written for people", "[coordinator][console]") {
  CHECK(human_bytes(0) == "0 B");
  CHECK(human_bytes(999) == "999 B");
  CHECK(human_bytes(1500) == "1.5 kB");
  CHECK(human_bytes(999'960) == "1.0 MB");
  CHECK(human_bytes(2.5e13) == "25.0 TB");
  CHECK(human_bytes(2.5e18) == "2500000.0 TB");
  CHECK(human_time(0) == "0:00");
  CHECK(human_time(59.6) == "1:00");
  CHECK(human_time(3723) == "1:02:03");
}

TEST_CASE("the progress line shows round, accuracy, loss, rate, agents, bytes and time left",
          "[coordinator][console]") {
  ProgressFigures figures;
  figures.report = {RoundId{411}, 705, 3.1e-4F, 0.3125, 0.5, 3, 0, 0, 4, 12.0};
  figures.test.accuracy = 0.8712;
  figures.agents_wanted = 4;
  figures.traffic.emplace();
  figures.traffic->sent = 30'000'000;
  figures.traffic->received = 29'300'000;
  CHECK(progress_line(figures, 41.0) ==
        "round 412/705  acc 87.1 %  loss 0.312  rate 3.1e-04  agents 3/4  up 29.3 MB  "
        "down 30.0 MB  left 0:41");
  figures.test.accuracy.reset();
  figures.report.train_loss = std::numeric_limits<double>::quiet_NaN();
  const std::string unknown = progress_line(figures, std::nullopt);
  CHECK(unknown.find("acc -  loss -") != std::string::npos);
  CHECK(unknown.find("left ?") != std::string::npos);
}

TEST_CASE("the progress line has the test loss where there is no accuracy",
          "[coordinator][console]") {
  ProgressFigures figures;
  figures.report = {RoundId{11}, 20, 3.1e-4F, 0.3125, 0.5, 3, 0, 0, 4, 12.0};
  figures.has_accuracy = false;
  CHECK(progress_line(figures, 41.0).find("round 12/20  loss 0.312") == 0);
  figures.test.loss = 0.0123;
  CHECK(progress_line(figures, 41.0).find("round 12/20  test loss 0.0123  loss 0.312") == 0);
  figures.report.train_loss = 1.25e-7;
  CHECK(progress_line(figures, 41.0).find("  loss 1.2e-07  rate") != std::string::npos);
  CHECK(fit_line(progress_line(figures, 41.0), 40).find("test loss 0.0123") != std::string::npos);
}

TEST_CASE("a loss is written with the digits that count", "[coordinator][console]") {
  CHECK(human_loss(0.5) == "0.5000");
  CHECK(human_loss(0) == "0.0000");
  CHECK(human_loss(4.5e-11) == "4.50e-11");
  CHECK(human_loss(1234567) == "1.23e+06");
}

TEST_CASE("a regression ends with errors in the unit of its target", "[coordinator][console]") {
  FinalReport report = sample_report();
  report.has_accuracy = false;
  Quality& quality = report.quality;
  quality.targets = {"co2"};
  quality.boards = 3;
  report.last = quality.score = {.loss = 46'900, .mean_error = 150.25};
  quality.trivial = {.loss = 90'000, .mean_error = 12'345.6};
  quality.trivial_answer = "the mean";
  report.best = {"m.best.safetensors", 15, {.loss = 40'000, .mean_error = 151}};
  const auto has = [&](const char* row) {
    return report_table(report).find(row) != std::string::npos;
  };
  CHECK(has("mean error 150.2 co2, RMS 216.6  (on the held-out samples of 3 boards)\n"));
  CHECK(has("trivial answer               mean error 12346 co2  (the mean)\n"));
  CHECK(has("m.best.safetensors  (mean error 151 co2, RMS 200 after 15 rounds)\n"));
  CHECK_FALSE(has("loss"));
  const auto json = nlohmann::json::parse(report_json(report));
  CHECK(json["test_loss"] == 46'900);
  CHECK(json["test_mean_error"] == 150.25);
  CHECK(json["quality"]["verdict"] == "better");
  // Agents of earlier versions only send losses.
  quality.score.mean_error = quality.trivial.mean_error = std::nullopt;
  CHECK(has("test result                  RMS error 216.6 co2  (on"));
  CHECK(has("trivial answer               RMS error 300 co2  (the mean)\n"));
}

TEST_CASE("a reconstruction ends with its test loss, and has no accuracy",
          "[coordinator][console]") {
  FinalReport report = sample_report();
  report.has_accuracy = false;
  report.quality.score.accuracy.reset();
  report.quality.score.loss = 0.25;
  report.last = report.quality.score;
  const std::string table = report_table(report);
  CHECK(table.find("test loss                    0.2500\n") != std::string::npos);
  CHECK(table.find("accuracy") == std::string::npos);
  const auto json = nlohmann::json::parse(report_json(report));
  CHECK(json["test_accuracy"].is_null());
  CHECK(json["test_loss"] == 0.25);
}

TEST_CASE("a run without a round has no model, which its report shows", "[coordinator][console]") {
  FinalReport report;
  report.summary.why = "stopped";
  const std::string table = report_table(report);
  CHECK(table.find("trained model                none: no round was done") != std::string::npos);
  CHECK(table.find("each agent sent              not known: no rounds since the restart") !=
        std::string::npos);
}

TEST_CASE("a report names the file of a better model", "[coordinator][console]") {
  FinalReport report = sample_report();
  CHECK(report_table(report).find("best model") == std::string::npos);
  CHECK(nlohmann::json::parse(report_json(report))["best_model"].get<std::string>().empty());
  report.best = {"m.best.safetensors", 15, {0.9, 0.3}};
  report.quality.score = {};
  report.boards_evaluate = true;
  const std::string table = report_table(report);
  CHECK(table.find("m.best.safetensors  (90.00 % after 15 rounds)") != std::string::npos);
  CHECK(table.find("no board evaluated the last model") != std::string::npos);
  CHECK(nlohmann::json::parse(report_json(report))["best_model"] == "m.best.safetensors");
}

TEST_CASE("a report compares the shared and the adapted model on each board",
          "[coordinator][console]") {
  FinalReport report = sample_report();
  CHECK(report_table(report).find("adapted") == std::string::npos);
  report.adapted = {{{"attic", 20, {0.5, 1}, {0.9, 0.25}}, {"cellar", 30, {0.7, 1}, {}}},
                    {"", 50, {0.62, 1}, {0.78, 0.7}},
                    1};
  CHECK(report_table(report).ends_with(
      "\nAccuracy on each board's held-out samples\n"
      "  board       samples      shared     adapted\n"
      "  attic            20     50.00 %     90.00 %\n"
      "  cellar           30     70.00 %           -\n"
      "  all boards       50     62.00 %     78.00 %\n"
      "  A dash means no result, usually because the board has no adapted model; see its log\n"));
  const auto boards = [&] { return nlohmann::json::parse(report_json(report))["boards"]; };
  CHECK(boards()[0]["name"] == "attic");
  CHECK(boards()[0]["accuracy"] == 0.5);
  CHECK(boards()[0]["adapted_accuracy"] == 0.9);
  CHECK(boards()[1]["adapted_accuracy"].is_null());

  report.adapted.boards.insert(report.adapted.boards.begin(), 29, {"shed", 10, {0.9, 1}, {0.8, 1}});
  const std::string table = report_table(report);
  CHECK(
      table.find(
          "the worst 30 of 31 boards\n  board       samples      shared     adapted\n  cellar ") !=
      std::string::npos);
  CHECK(table.find("attic") == std::string::npos);
  CHECK(boards().size() == 31);
}

TEST_CASE("boards that send no mean error show the RMS error", "[coordinator][console]") {
  FinalReport report = sample_report();
  report.quality.targets = {"co2"};
  report.adapted = {{{"attic", 10, {{}, 9}, {{}, 1}}, {"cellar", 10, {{}, 9}, {{}, 1}}},
                    {"", 20, {{}, 9}, {{}, 1}},
                    2};
  CHECK(
      report_table(report).ends_with("\nError on each board's held-out samples (lower is better)\n"
                                     "  board       samples      shared     adapted\n"
                                     "  attic            10       RMS 3       RMS 1\n"
                                     "  cellar           10       RMS 3       RMS 1\n"
                                     "  all boards       20       RMS 3       RMS 1\n"));
}

TEST_CASE("a report contains the number of its run", "[coordinator][console]") {
  CHECK(run_of_report(report_json(sample_report())) == "00000000000000aa");
  for (const char* other : {"", "my diary", "[1]", "{}", R"({"run": 7})"})
    CHECK(run_of_report(other).empty());
}

TEST_CASE("a report names a file whose name is no UTF-8", "[coordinator][console]") {
  FinalReport report = sample_report();
  report.model_path = "m\xe9.safetensors";
  CHECK(nlohmann::json::parse(report_json(report))["model"] == "m\xef\xbf\xbd.safetensors");
}

TEST_CASE("the report has the figures that were measured", "[coordinator][console]") {
  FinalReport report = sample_report();
  report.memory_peak_bytes = 5'000'000;
  report.closing_seconds = 0.25;
  CHECK(report.rounds_per_second() == Approx(5));
  CHECK(report.float32_bytes_per_agent() == Approx(10 * 1000 * 4 * 2));
  const auto json = nlohmann::json::parse(report_json(report));
  CHECK(json["test_accuracy"] == 0.875);
  CHECK(json["test_loss"] == 0.5);
  CHECK(json["test_mean_error"].is_null());
  CHECK(json["rounds"] == 20);
  CHECK(json["seconds"] == 4);
  CHECK(json["rounds_per_second"] == 5);
  CHECK(json["bytes_up_per_agent"] == 1000);
  CHECK(json["bytes_down_per_agent"] == 1500);
  CHECK(json["float32_bytes_per_agent"] == 80'000);
  CHECK(json["memory_peak_bytes"] == 5'000'000);
  CHECK(json["closing_seconds"] == 0.25);
  CHECK(json["replicas_equal"] == true);
  CHECK(json["digest"] == "0000000000000abc");
  CHECK(json["seed"] == 7);
  const std::string table = report_table(report);
  CHECK(table.find("87.50 %") != std::string::npos);
  CHECK(table.find("40.0 times as much") != std::string::npos);
  CHECK(table.find("all replicas equal           yes") != std::string::npos);
}

TEST_CASE("unknown values are null, and equality is only reported with proof",
          "[coordinator][console]") {
  FinalReport report = sample_report();
  report.summary.confirmed = 1;
  CHECK_FALSE(report.replicas_equal());
  CHECK(report_table(report).find("not confirmed (1 of 2 agents") != std::string::npos);
  report.summary.different = 1;
  CHECK_FALSE(report.replicas_equal());
  CHECK(report_table(report).find("NO (1 of 2 agents") != std::string::npos);
  report.summary.agents = report.summary.confirmed = report.summary.different = 0;
  report.bytes_up_per_agent.reset();
  CHECK_FALSE(report.replicas_equal());
  const auto json = nlohmann::json::parse(report_json(report));
  CHECK(json["bytes_up_per_agent"].is_null());
  CHECK(json["closing_seconds"].is_null());
  CHECK(json["replicas_equal"] == false);
}

}  // namespace console_test
}  // namespace signet
