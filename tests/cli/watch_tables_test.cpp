#include "cli/watch_tables.hpp"

#include "cli/runs_tables.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace watch_tables_test {

using test::words_missing;

TEST_CASE("the status table shows known values and marks unknown ones", "[cli]") {
  StatusAnswer status;
  status.job = "kites";
  status.state = RunStatus::Waiting;
  status.waiting = "waiting for 2 more agents";
  status.rounds = 705;
  status.agents_wanted = 4;
  const std::string waiting = status_table(status);
  CHECK(words_missing(
            waiting,
            {"  job                          kites\n", "waiting for agents\n", "0 of 705 done\n",
             "waiting for 2 more agents\n", "4 wanted\n", "  rate                         -\n",
             "  train loss                   -\n", "  test accuracy                -\n",
             "  loss ratio                   -\n"}) == "");
  CHECK(waiting.find("open round") == std::string::npos);

  status.state = RunStatus::Collecting;
  status.waiting = "";
  status.round = 412;
  status.votes = 2;
  status.answers = 3;
  status.quorum = 1;
  status.deadline_s = 1.25;
  status.rate = 3.14e-4;
  status.train_loss = 0.5;
  status.quality.score.accuracy = 0.8712;
  status.loss_ratio = 7.25;
  status.bytes_up = 1'500'000;
  status.uptime_s = 61;
  const std::string collecting = status_table(status);
  CHECK(words_missing(collecting,
                      {"412 of 705 done\n", "votes 2, quorum 1, abstentions 1, deadline in 1.2 s\n",
                       "3.14e-04\n", "0.5000\n", "87.12 %\n",
                       "loss ratio                   7.2: the agents' data seem to differ\n",
                       "up 1.5 MB, down 0 B\n", "1:01\n"}) == "");
  CHECK(collecting.find("reason") == std::string::npos);
  CHECK(collecting.find("messages refused") == std::string::npos);
  status.refused = {{"late vote", 2}, {"malformed", 7}};
  CHECK(words_missing(status_table(status), {"messages refused", "2 late vote, 7 malformed\n"}) ==
        "");
  status.state = RunStatus::Ending;
  status.ended = "705 rounds done";
  CHECK(words_missing(status_table(status), {"ending: 705 rounds done\n"}) == "");
}

TEST_CASE("a reconstruction's status has a test loss and no accuracy", "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Collecting;
  status.quality.score.loss = 4.5e-11;
  const std::string table = status_table(status);
  CHECK(words_missing(table, {"  test loss                    4.50e-11\n"}) == "");
  CHECK(table.find("accuracy") == std::string::npos);
}

TEST_CASE("the status of an inactive run shows how it ended, without agents", "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  status.ended = "60 rounds done";
  status.round = status.rounds = 60;
  status.quality.score.accuracy = 0.975;
  status.agents_known = 4;
  status.model = "/home/ada/run.safetensors";
  const std::string table = status_table(status);
  CHECK(
      words_missing(table, {"done: 60 rounds done (no coordinator is running)\n", "60 of 60 done\n",
                            "97.50 %\n", "4 known\n", "/home/ada/run.safetensors\n"}) == "");
  for (const char* live : {"live", "bytes", "up for", "loss ratio"})
    CHECK(table.find(live) == std::string::npos);
  status.state = RunStatus::Stopped;
  status.ended = "stopped";
  CHECK(words_missing(status_table(status), {"  stopped (no coordinator is running)\n"}) == "");
}

TEST_CASE("the status names the rule, the worst board, classes and columns", "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  status.serving = true;
  status.rule = "votes with a carry";
  status.holdout_boards = 3;
  status.holdout.accuracy = 0.7647;
  status.holdout_worst_board = "cellar";
  status.holdout_worst.accuracy = 0.4024;
  status.holdout_classes = {{"busy", 96, 0.7083, "empty"}};
  status.differences = {{"cellar", "heat", 15, 20, 2}};
  CHECK(words_missing(
            status_table(status),
            {"done (the coordinator is idle)\n", "votes with a carry\n", "76.47 %  (3 boards)\n",
             "cellar: 40.24 %\n", "70.83 %  (96 samples); most often confused with: empty\n",
             "cellar: 'heat' is around 15, elsewhere 20\n"}) == "");
}

TEST_CASE("a terminal gets no weakest class if all are found, but a pipe does", "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  status.quality.score.accuracy = 1;
  status.quality.weakest = {.name = "leak", .recall = 1, .boards = 2, .all_are_found = true};
  status.quality.false_alarms = {.normal_class = "ok", .in_1000 = 0.04, .samples = 25'000};
  status.quality.new_classes = {"laek"};
  const std::string brief = status_table(status, {100}), full = status_table(status);
  for (const std::string& table : {brief, full})
    CHECK(words_missing(table, {"under 0.1 in 1,000 held-out samples of 'ok'\n",
                                "'laek', which the last good run lacked\n"}) == "");
  CHECK(brief.find("weakest") == std::string::npos);
  CHECK(words_missing(full, {"'leak': recall 100.0 %, measured on 2 boards\n"}) == "");

  status.quality.weakest = {.name = "leak", .recall = 1, .boards = 1};
  status.quality.false_alarms = {.normal_class = "ok", .in_1000 = 12.5, .samples = 80};
  CHECK(words_missing(status_table(status, {100}),
                      {"'leak': recall 100.0 %, measured on 1 board\n",
                       "12.5 in 1,000 held-out samples of 'ok', measured on only 80\n"}) == "");
}

TEST_CASE("terminals lead with the error of the adapted models, and pipes with the shared one",
          "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  status.quality.boards = 3;
  status.quality.targets = {"kw"};
  status.quality.score = {.loss = 1, .mean_error = 0.625};
  status.quality.adapted = {.loss = 1, .mean_error = 0.375};
  const std::vector runs{with_figures({"1"}, status, {})};
  for (const std::string& table :
       {status_table(status, {200}), runs_table(runs, {200}), comparison_table(runs, {200})}) {
    CHECK(words_missing(table, {"mean error 0.375 kw, adapted"}) == "");
    CHECK(table.find("0.625") == std::string::npos);
  }
  for (const std::string& table : {runs_table(runs, {}), comparison_table(runs, {})})
    CHECK(words_missing(table, {"mean error 0.625 kw"}) == "");
}

TEST_CASE("a terminal counts the board that a run waits for, and names the job of the figures",
          "[cli]") {
  StatusAnswer status;
  status.id = "4";
  status.job = "load";
  status.serving = true;
  status.state = RunStatus::Waiting;
  status.agents_live = status.agents_ready = status.agents_known = status.agents_wanted = 2;
  status.awaited_count = 1;
  CHECK(words_missing(status_table(status, {80}), {"  2 ready, 1 awaited\n"}) == "");
  std::vector<AgentAnswer> agents(1);
  CHECK(agents_note(status, agents, {80}).empty());
  agents[0].findings.samples = 900;
  CHECK(agents_note(status, agents, {80}) == "the figures are those of run 4 of the job 'load'\n");
  CHECK(agents_note(status, agents, {}).empty());
}

TEST_CASE("the table of agents has a line for each agent, with aligned columns", "[cli]") {
  AgentAnswer good;
  good.name = "attic";
  good.state = AgentState::Voting;
  good.heard_s = 0.25;
  good.findings.samples = 1000;
  good.votes = 7;
  good.response_s = 0.1234;
  good.mismatch = 0.31;
  AgentAnswer bad;
  bad.name = "kitchen-window";
  bad.state = AgentState::Lost;
  bad.refused = {{"late vote", 3}, {"wrong digest", 1}};
  bad.remark = "lost 40 s ago";
  const std::string table = agents_table(std::vector<AgentAnswer>{good, bad});
  CHECK(table ==
        "AGENT           STATE   HEARD  SAMPLES  VOTES  ABSTAINED  LATE  RESYNCS  RESPONSE  "
        "MISMATCH  WEIGHT  REFUSED                      REMARK\n"
        "attic           voting  0.2 s  1000     7      0          0     0        0.123 s   "
        "31 %      1       -\n"
        "kitchen-window  lost    -      -        0      0          0     0        -         "
        "-         1       3 late vote, 1 wrong digest  lost 40 s ago\n");
  CHECK(agents_table({}).find("AGENT") == 0);
}

TEST_CASE("the agents of an inactive run are listed without votes that nobody knows", "[cli]") {
  AgentAnswer agent;
  agent.name = "attic";
  agent.findings.samples = 1000;
  CHECK(saved_agents_table(std::vector<AgentAnswer>{agent}) ==
        "AGENT  SAMPLES\n"
        "attic  1000\n");
}

}  // namespace watch_tables_test
}  // namespace signet
