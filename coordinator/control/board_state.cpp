#include "coordinator/control/board_state.hpp"

#include <algorithm>

#include "coordinator/control/remarks.hpp"
#include "coordinator/control/remedies.hpp"

namespace signet {
namespace board_state_detail {

constexpr const char* kNotInRun = "not in this run";

std::string with_spaces(std::string word) {
  std::ranges::replace(word, '_', ' ');
  return word;
}

bool has_problem(const std::string& board, Problem kind, const JobHealth& job) {
  const auto problem = std::ranges::find(job.problems, kind, &JobProblem::kind);
  return problem != job.problems.end() && std::ranges::binary_search(problem->boards, board);
}

bool has_problem(const std::string& board, Problem kind, const StatusAnswer& status) {
  return std::ranges::any_of(status.jobs,
                             [&](const JobHealth& job) { return has_problem(board, kind, job); });
}

bool trains(const StatusAnswer& status) {
  return is_open(status.state) && status.ended.empty();
}

BoardCondition attendance(const AgentAnswer& agent) {
  const Attendance& found = agent.findings.attendance;
  if (!found.took_part()) return {absence_text(found.absence), Mood::Wait};
  const bool was_in = agent.findings.samples > 0 || agent.votes > 0 || agent.holdout_samples > 0 ||
                      agent.state == AgentState::Left;
  return {was_in ? "took part" : kNotInRun};
}

Mood mood_of(AgentState state) {
  if (state == AgentState::Voting || state == AgentState::Ready) return Mood::Good;
  if (state == AgentState::Left || state == AgentState::Idle) return Mood::Off;
  return state == AgentState::Late ? Mood::Bad : Mood::Wait;
}

}  // namespace board_state_detail

BoardCondition condition_of(Problem problem) {
  if (problem == Problem::Absent) return {"not connected", Mood::Wait};
  if (problem == Problem::Reconnecting) return {to_string(problem), Mood::Off};
  if (problem == Problem::NotArrived) return {"model not received", Mood::Wait};
  if (problem == Problem::Inaccurate) return {"worse than the trivial answer", Mood::Wait};
  if (problem == Problem::AlarmsUnknown) return {"alarms may be missed", Mood::Wait};
  if (problem == Problem::OnlyAlarms) return {"only rows with alarms", Mood::Wait};
  return {board_state_detail::with_spaces(to_string(problem)),
          problem == Problem::Failed ? Mood::Bad : Mood::Wait};
}

BoardCondition condition_while_away(const std::string& board, const StatusAnswer& status) {
  using board_state_detail::has_problem;
  if (has_problem(board, Problem::Absent, status)) return condition_of(Problem::Absent);
  if (has_problem(board, Problem::Reconnecting, status) || status.awaits_reconnections)
    return condition_of(Problem::Reconnecting);
  return {condition_of(Problem::Absent).text, Mood::Off};
}

BoardCondition condition_in_run(const AgentAnswer& agent, const StatusAnswer& status) {
  using namespace board_state_detail;
  if (agent.key == KeyState::Revoked) return {agent.shown_state()};
  if (agent.failed && agent.state == AgentState::Declined) return {agent.shown_state(), Mood::Bad};
  if (agent.failed) return condition_of(Problem::Failed);
  if (agent.state == AgentState::Declined || agent.remark == kOfAnotherJob) return {"other data"};
  if (!trains(status)) return attendance(agent);
  if (has_problem(agent.name, Problem::Absent, status)) return condition_of(Problem::Absent);
  if (agent.state == AgentState::Lost && !agent.heard_s && status.awaits_reconnections)
    return condition_of(Problem::Reconnecting);
  if (agent.state == AgentState::Lost) return condition_of(Problem::Absent);
  if (agent.state == AgentState::Absent && status.state == RunStatus::Waiting)
    return condition_while_away(agent.name, status);
  if (agent.state == AgentState::Absent) return {kNotInRun};
  return {with_spaces(agent.shown_state()), mood_of(agent.state)};
}

bool was_no_part_of_run(const AgentAnswer& agent, const StatusAnswer& status) {
  using namespace board_state_detail;
  return !trains(status) && condition_in_run(agent, status).text == kNotInRun;
}

std::vector<JobProblem> problems_in_run(const StatusAnswer& status,
                                        std::span<const AgentAnswer> agents) {
  using namespace board_state_detail;
  if (!trains(status)) return {};
  const auto found = std::ranges::find(status.jobs, status.job, &JobHealth::name);
  const JobHealth job = found == status.jobs.end() ? JobHealth() : *found;
  std::vector<JobProblem> problems = job.problems;
  std::erase_if(problems,
                [](const JobProblem& one) { return one.boards.empty() || one.remedy.empty(); });
  std::vector<std::string> lost;
  for (const AgentAnswer& agent : agents)
    if (agent.state == AgentState::Lost && agent.heard_s && agent.key != KeyState::Revoked &&
        !has_problem(agent.name, Problem::Absent, job))
      lost.push_back(agent.name);
  if (!lost.empty()) problems.push_back(problem_of_lost(lost));
  return problems;
}

}  // namespace signet
