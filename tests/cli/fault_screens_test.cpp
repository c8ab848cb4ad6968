// What terminals and pipes show of a job for faults.
#include "cli/board_models.hpp"
#include "cli/runs_tables.hpp"
#include "cli/watch_tables.hpp"
#include "coordinator/console/report.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet::fault_screens_test {

using test::words_missing;
constexpr TextLayout kTerminal{200};

/// Three boards hold out 3,240 normal samples. One of them has all the false alarms.
StatusAnswer status_with(double false_alarms) {
  StatusAnswer status;
  status.id = "2";
  status.job = "pumps";
  status.run = "00000000000000a2";
  status.state = RunStatus::Done;
  Quality& quality = status.quality;
  quality.is_of_faults = true;
  quality.boards = 3;
  quality.classes = 1;
  quality.score = {1 - false_alarms / 3240, 0.01};
  quality.trivial.accuracy = 1;
  quality.trivial_answer = "always 'normal'";
  quality.start = {1.0, 0.02};
  quality.worst_board = status.holdout_worst_board = "east";
  quality.worst = status.holdout_worst = {1 - false_alarms / 1080, 0.01};
  quality.false_alarms = {"normal", 1000 * false_alarms / 3240, 3240};
  quality.weakest = {.name = "clog", .recall = 0.98, .on_trained_rows = true, .boards = 1};
  return status;
}

BoardModelsAnswer board(const char* name, std::optional<ModelAlarms> alarms) {
  ModelAnswer model{.job = "pumps",
                    .state = ModelState::Current,
                    .id = "2",
                    .run = "00000000000000a2",
                    .score = {1.0}};
  model.alarms_unknown = !alarms;
  model.alarms = std::move(alarms);
  return {name, "", {}, true, {model}};
}

FinalReport report_of(const StatusAnswer& status) {
  FinalReport report;
  report.quality = status.quality;
  report.best = KeptModel{"best.safetensors", 50, {1.0, 0.01}};
  report.adapted.boards = {{"east", 1080, {1.0, 0.01}, {1.0, 0.01}}};
  report.adapted.all = report.adapted.boards.front();
  return report;
}

TEST_CASE("terminals lead with the count of false alarms, and have no accuracy", "[cli]") {
  const StatusAnswer status = status_with(0);
  const std::vector runs{with_figures({"2"}, status, {})};
  const std::vector<std::string> results{
      status_table(status, kTerminal), runs_table(runs, kTerminal),
      comparison_table(runs, kTerminal), report_table(report_of(status), Audience::Terminal)};
  for (const std::string& text : results)
    CHECK(words_missing(text, {"false alarms", "0 of 3,240"}) == "");

  std::vector boards{board("east", ModelAlarms{0}), board("west", std::nullopt)};
  name_runs(runs, boards);
  AgentAnswer agent;
  agent.holdout_samples = 1080;
  agent.holdout.accuracy = 1;
  std::vector<std::string> all = results;
  all.push_back(
      saved_agents_table(std::vector{agent}, kTerminal, measure_in(kTerminal, status.quality)));
  all.push_back(models_table(boards, kTerminal));
  CHECK(words_missing(all.back(), {"0.0 false alarms in 1,000", "0.0 mistakes in 1,000"}) == "");
  for (const std::string& text : all)
    for (const char* word : {"untested", "trivial", "TRIVIAL", "ccuracy", "100.0"}) {
      CAPTURE(text, word);
      CHECK(text.find(word) == std::string::npos);
    }
}

TEST_CASE("a terminal names the board with the most false alarms", "[cli]") {
  const StatusAnswer status = status_with(27);
  CHECK(words_missing(report_table(report_of(status), Audience::Terminal),
                      {"27 of 3,240 held-out samples of 'normal' (8.3 in 1,000)\n",
                       "25.0 false alarms in 1,000  (east)\n"}) == "");
  CHECK(words_missing(runs_table(std::vector{with_figures({"2"}, status, {})}, kTerminal),
                      {"false alarms 27 of 3,240", "east: 25.0 in 1,000"}) == "");
}

TEST_CASE("a list of runs has the weakest recall beside the false alarms", "[cli]") {
  StatusAnswer status = status_with(0);
  status.quality.weakest.recall = 0;
  const std::vector runs{with_figures({"2"}, status, {})};
  for (const TextLayout layout : {TextLayout(), kTerminal})
    for (const std::string& text : {runs_table(runs, layout), comparison_table(runs, layout)})
      CHECK(words_missing(text, {"false alarms 0 of 3,240, recall 0 %"}) == "");
}

TEST_CASE("pipes keep the rows and columns of a job for faults", "[cli]") {
  const StatusAnswer status = status_with(0);
  const std::vector runs{with_figures({"2"}, status, {})};
  std::vector boards{board("east", ModelAlarms{0})};
  name_runs(runs, boards);
  CHECK_FALSE(runs[0].is_untested);
  CHECK(words_missing(runs_table(runs, {}), {"TRIVIAL", "100.00 %  100.00 %  east: 100.00 %"}) ==
        "");
  CHECK(words_missing(models_table(boards, {}), {"100.0 %"}) == "");
  for (const std::string& text : {status_table(status), report_table(report_of(status))}) {
    CHECK(words_missing(text, {"0 of 3,240", "test accuracy", "100.00 %", "trivial answer"}) == "");
    CHECK(text.find("false alarms") < text.find("test accuracy"));
    CHECK(text.find("untested") == std::string::npos);
  }
}

TEST_CASE("the models have each board's alarms, its share left out, or its silence", "[cli]") {
  const std::vector boards{board("east", ModelAlarms{3, {}, 0}), board("north", std::nullopt),
                           board("west", ModelAlarms{12, {{"clog\xc2\x9b", 2, 1, 3}}, 734})};
  const char* const alarms = "pumps: unanswered alarms: 'clog?\?' on 'west' (3 alarms)";
  const char* const last_week =
      "pumps: the model in use names a fault in 73.4 % of the last week's rows on 'west', "
      "0.0 % on 'east' (including real faults, but not answered rows)\n";
  for (const TextLayout layout : {TextLayout(), kTerminal}) {
    const std::string text = models_table(boards, layout);
    CHECK(words_missing(text,
                        {alarms, last_week, "run `signet alarms west`\n",
                         "pumps: rows near alarms are left out: 12 % on 'west', 3 % on 'east'\n",
                         "pumps: alarms are not reported by 'north';"}) == "");
    CHECK(text.find("--new-normal") == std::string::npos);
  }
  StatusAnswer status = status_with(0);
  status.jobs = {{"pumps"}};
  CHECK(words_missing(
            status_table(status, kTerminal, {{with_figures({"2"}, status, {})}, boards}),
            {"pumps: no problems with the training\n", "12 % on 'west', 3 % on 'east'\n"}) == "");
}

}  // namespace signet::fault_screens_test
