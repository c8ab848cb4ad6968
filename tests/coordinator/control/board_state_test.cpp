#include "coordinator/control/board_state.hpp"

#include "coordinator/control/run_list.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace board_state_test {

AgentAnswer board_in(AgentState state, const std::string& name = "a") {
  AgentAnswer agent;
  agent.name = name;
  agent.state = state;
  agent.heard_s = 3;
  return agent;
}

StatusAnswer training_run() {
  StatusAnswer status;
  status.job = "room";
  status.state = RunStatus::Collecting;
  return status;
}

TEST_CASE("a lost board has one state and one remedy, whether its job knows it or not",
          "[coordinator][control]") {
  StatusAnswer status = training_run();
  const std::vector agents{board_in(AgentState::Lost), board_in(AgentState::Voting, "b")};
  CHECK(condition_in_run(agents[0], status).text == condition_of(Problem::Absent).text);
  CHECK(condition_in_run(agents[1], status).mood == Mood::Good);
  REQUIRE(problems_in_run(status, agents).size() == 1);
  CHECK(problems_in_run(status, agents)[0].remedy == "Check the power and network of 'a'.");

  status.jobs = {{.name = "room", .problems = {{Problem::Absent, "", {"a"}, true, "Forget it."}}}};
  REQUIRE(problems_in_run(status, agents).size() == 1);
  CHECK(problems_in_run(status, agents)[0].remedy == "Forget it.");
  CHECK(condition_in_run(board_in(AgentState::Late), status).text == "not connected");
  status.ended = "10 rounds done";
  CHECK(problems_in_run(status, agents).empty());
}

TEST_CASE("a board from before a restart is reconnecting, and has no remedy",
          "[coordinator][control]") {
  StatusAnswer status = training_run();
  status.awaits_reconnections = true;
  std::vector agents{board_in(AgentState::Lost)};
  CHECK(condition_in_run(agents[0], status).text == "not connected");
  agents[0].heard_s.reset();
  CHECK(condition_in_run(agents[0], status).text == "reconnecting");
  CHECK(problems_in_run(status, agents).empty());
}

TEST_CASE("a board that a run waits for is not connected", "[coordinator][control]") {
  StatusAnswer status;
  status.state = RunStatus::Waiting;
  CHECK(condition_in_run(board_in(AgentState::Absent), status).text == "not connected");
  CHECK_FALSE(was_no_part_of_run(board_in(AgentState::Absent), status));
}

TEST_CASE("after a run, a board's state is its attendance", "[coordinator][control]") {
  StatusAnswer status;
  status.state = RunStatus::Done;
  AgentAnswer agent = board_in(AgentState::Idle);
  CHECK(condition_in_run(agent, status).text == "not in this run");
  CHECK(was_no_part_of_run(agent, status));
  agent.votes = 10;
  CHECK(condition_in_run(agent, status).text == "took part");
  agent.findings.attendance.absence = Absence::Paused;
  CHECK(condition_in_run(agent, status).text == "paused");
}

TEST_CASE("a run's results keep each board's votes, and add them up over restarts",
          "[coordinator][control]") {
  std::vector agents{board_in(AgentState::Voting), board_in(AgentState::Voting, "b")};
  agents[1].votes = 70;
  agents[1].late = 2;
  agents[1].mismatch = 0.25;
  const auto saved = unpack_results(pack_results({.status = {}, .boards = board_results(agents)}));
  REQUIRE(saved);
  agents[0].votes = agents[1].votes = 30;
  agents[1].mismatch.reset();
  add_earlier_answers(saved->boards, agents);
  CHECK(agents[0].votes == 30);
  CHECK(agents[1].votes == 100);
  CHECK(agents[1].late == 4);
  CHECK(agents[1].mismatch == 0.25);
}

}  // namespace board_state_test
}  // namespace signet
