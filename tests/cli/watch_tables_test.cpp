#include "cli/watch_tables.hpp"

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
  status.test.accuracy = 0.8712;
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
  status.test.loss = 4.5e-11;
  const std::string table = status_table(status);
  CHECK(words_missing(table, {"  test loss                    4.50e-11\n"}) == "");
  CHECK(table.find("accuracy") == std::string::npos);
}

TEST_CASE("the status of an inactive run shows how it ended, without agents", "[cli]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  status.ended = "60 rounds done";
  status.round = status.rounds = 60;
  status.test.accuracy = 0.975;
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

TEST_CASE("the table of agents has a line for each agent, with aligned columns", "[cli]") {
  AgentAnswer good;
  good.name = "attic";
  good.state = AgentState::Voting;
  good.heard_s = 0.25;
  good.samples = 1000;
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
  agent.samples = 1000;
  CHECK(saved_agents_table(std::vector<AgentAnswer>{agent}) ==
        "AGENT  SAMPLES\n"
        "attic  1000\n");
}

}  // namespace watch_tables_test
}  // namespace signet
