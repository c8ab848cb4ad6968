#include "coordinator/control/job_health.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "coordinator/control/remedies.hpp"
#include "coordinator/control/words.hpp"
#include "coordinator/deployment/plan.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

/// Each job that has a numbered run, with its run that waits for boards; null if there is none.
std::map<std::string, const RunResult*> waiting_runs(const HealthFacts& facts) {
  std::map<std::string, const RunResult*> jobs;
  for (const RunResult& run : facts.runs) {
    if (run.job.empty() || run.id.find_first_not_of("0123456789") != std::string::npos) continue;
    const RunResult*& waiting = jobs[run.job];
    if ((run.id == facts.status.id ? facts.status.state : run.state) == RunStatus::Waiting)
      waiting = &run;
  }
  return jobs;
}

/// With the words in which it has ended.
RunResult listed_run(const HealthFacts& facts, const std::string& job, const JudgedRun& run) {
  const std::string id = std::to_string(run.number);
  const auto listed = std::ranges::find(facts.runs, id, &RunResult::id);
  if (listed == facts.runs.end()) return {id, job};
  return {.id = id,
          .job = job,
          .ended = listed->ended,
          .round = listed->round,
          .agents = listed->agents,
          .failed_without_faults = listed->failed_without_faults};
}

/// Such as "rolled back to run 3", or "rolled back to run 3 on 'attic'".
std::string rollback_text(const Rollback& rollback) {
  constexpr std::size_t kRunsNamed = 3;
  if (rollback.is_of_all && rollback.boards.size() == 1)
    return "rolled back to run " + rollback.boards.begin()->first;
  std::vector<std::string> runs;
  runs.reserve(rollback.boards.size());
  for (const auto& [run, names] : rollback.boards)
    runs.push_back("to run " + run + " on " + names_text(names, kBoardsNamed));
  return "rolled back " + list_text(runs, kRunsNamed);
}

/// The id of the job's run that trains or waits; "" if there is none.
std::string open_run_of(const HealthFacts& facts, const std::string& name,
                        const RunResult* waiting) {
  const StatusAnswer& status = facts.status;
  const bool is_running = is_open(status.state) || status.state == RunStatus::Starting;
  if (status.job == name && is_running) return status.id;
  return waiting != nullptr ? waiting->id : "";
}

std::vector<JobProblem> problems_of_job(const HealthFacts& facts, const std::string& name,
                                        const RunResult* waiting, const Rollback& rollback) {
  const JobHistory& job = facts.deployments.history(name);
  const auto boards = board_problems(facts, name);
  std::vector<JobProblem> problems;
  if (const JudgedRun* bad = job.bad_run())
    problems.push_back(
        problem_of_run(*bad, listed_run(facts, name, *bad), facts.deployments, boards));
  // Only the wait of a first run has no end.
  if (!job.has_trained() && waiting != nullptr)
    problems.push_back(problem_of_wait(*waiting, facts.time - waiting->time,
                                       facts.connections.awaits_returns(facts.now)));
  if (facts.disk_is_full || (facts.status.job == name && !facts.status.problem.empty()))
    problems.push_back({Problem::CannotSave,
                        facts.disk_is_full ? "the coordinator's disk is full"
                                           : "run " + facts.status.id + " cannot be saved",
                        {},
                        true,
                        "Free some space on the coordinator's disk, and check that its folder can "
                        "be written. It tries again by itself."});
  if (!facts.notify_problem.empty()) problems.push_back(problem_of_notify(facts.notify_problem));
  if (facts.failed_upgrade) problems.push_back(*facts.failed_upgrade);
  const std::string open_run = open_run_of(facts, name, waiting);
  const JobSchedule schedule = facts.deployments.schedule(name);
  if (schedule.is_overdue(facts.time) && open_run.empty() && !rollback.suspends_age())
    problems.push_back(problem_of_timer(facts.time - schedule.started));
  for (const auto& [kind, affected] : boards)
    problems.push_back(problem_of_boards(kind, affected, name, facts.deployments));
  if (!job.last.alike_classes.empty())
    problems.push_back({Problem::AlikeClasses,
                        "the " + job.last.alike_classes,
                        {},
                        true,
                        remedy_for_alike_classes(job.last.classes.label)});
  const auto spent = boards.find(Problem::SpentBudget);
  if (spent != boards.end() && !spent->second.urgent.empty())
    replace_advice_to_train("", problems);
  else if (!open_run.empty())
    replace_advice_to_train("Wait for the result of run " + open_run + ", which has begun.",
                            problems);
  return problems;
}

std::vector<std::string> first_boards(const JobHealth& health, Problem kind) {
  const auto found = std::ranges::find(health.problems, kind, &JobProblem::kind);
  if (found == health.problems.end()) return {};
  const auto names =
      std::span(found->boards).first(std::min(found->boards.size(), kAwaitedNamesMax));
  return {names.begin(), names.end()};
}

/// Those that are reconnecting are not connected either.
std::vector<std::string> missing_boards(const JobHealth& health) {
  std::vector<std::string> boards = first_boards(health, Problem::Absent);
  for (std::string& board : first_boards(health, Problem::Reconnecting))
    boards.push_back(std::move(board));
  std::ranges::sort(boards);
  boards.resize(std::min(boards.size(), kAwaitedNamesMax));
  return boards;
}

/// A board that has joined after the last run uses the model, but no run waits for it yet.
std::string connected_text(const HealthFacts& facts, const std::string& name) {
  const JobHistory& job = facts.deployments.history(name);
  const auto users = std::ranges::count_if(facts.connections.by_name(), [&](const auto& one) {
    const BoardModel* model = facts.deployments.model_of(name, one.first);
    return !job.boards.contains(one.first) && one.second.is_connected(facts.now) &&
           model != nullptr && model->run != RunId{};
  });
  std::string text = counted(job.boards.size(), "board") + " connected";
  if (users > 0)
    text += ", and " + std::to_string(users) + " more that only " + (users == 1 ? "uses" : "use") +
            " the model";
  return text;
}

JobHealth health_of(const HealthFacts& facts, const std::string& name, const RunResult* waiting) {
  const JobHistory& job = facts.deployments.history(name);
  JobHealth health{name, true, "no good run yet"};
  if (!job.runs.empty()) {
    const JudgedRun& last = job.runs.back();
    health.last_run = std::to_string(last.number);
    health.losses = losses_text(job, last);
    if (last.standing == Standing::NothingToLearn)
      health.text = listed_run(facts, name, last).ended;
  }
  const Rollback rollback = find_rollback(facts.deployments, name);
  health.problems = problems_of_job(facts, name, waiting, rollback);
  health.healthy = std::ranges::none_of(health.problems, &JobProblem::needs_action);
  health.boards = job.boards.size();
  if (const JudgedRun good = job.good_run(); good.number != 0) {
    health.good_run = std::to_string(good.number);
    health.good_time = good.time;
    health.text = "last good run " +
                  time_text(static_cast<double>(facts.time) - static_cast<double>(good.time)) +
                  " ago (run " + health.good_run + ")";
  }
  health.overdue_after_s = facts.deployments.schedule(name).overdue_after_s;
  if (job.find(job.deployed) != nullptr) health.deployed_run = std::to_string(job.deployed);
  if (!rollback.boards.empty()) health.text += ", but " + rollback_text(rollback);
  for (const JobProblem& problem : health.problems)
    if (problem.kind != Problem::NotInLastRun &&
        (problem.kind != Problem::Inaccurate || problem.needs_action))
      health.text += "; " + problem.text;
  health.missing = missing_boards(health);
  if (health.healthy && job.has_trained() && health.missing.empty())
    health.text += "; " + connected_text(facts, name);
  health.absent = first_boards(health, Problem::NotInLastRun);
  health.odd = first_boards(health, Problem::OddData);
  health.stale = first_boards(health, Problem::NoNewData);
  return health;
}

}  // namespace

std::vector<JobHealth> job_health(const HealthFacts& facts) {
  std::vector<JobHealth> jobs;
  for (const auto& [name, waiting] : waiting_runs(facts))
    if (!facts.deployments.schedule(name).is_retired)
      jobs.push_back(health_of(facts, name, waiting));
  return jobs;
}

}  // namespace signet
