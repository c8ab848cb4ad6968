#include "coordinator/control/job_health.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "coordinator/control/remedies.hpp"
#include "coordinator/control/rollback.hpp"
#include "coordinator/control/words.hpp"
#include "coordinator/deployment/task_label.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

struct RunsOfJob {
  const RunResult* last = nullptr;  // done or failed; stopped ones can continue
  const RunResult* waiting = nullptr;
};

std::map<std::string, RunsOfJob> runs_by_job(const HealthFacts& facts) {
  std::map<std::string, RunsOfJob> jobs;
  for (const RunResult& run : facts.runs) {
    if (run.job.empty() || run.id.find_first_not_of("0123456789") != std::string::npos) continue;
    RunsOfJob& job = jobs[run.job];
    if ((run.id == facts.status.id ? facts.status.state : run.state) == RunStatus::Waiting)
      job.waiting = &run;
    // A resumed run may have ended after one with a higher number.
    if ((run.state == RunStatus::Done || run.state == RunStatus::Failed) &&
        (job.last == nullptr || job.last->time <= run.time))
      job.last = &run;
  }
  return jobs;
}

/// The id of the job's run that trains or waits; "" if there is none.
std::string open_run_of(const HealthFacts& facts, const std::string& name, const RunsOfJob& runs) {
  const StatusAnswer& status = facts.status;
  const bool is_running = is_open(status.state) || status.state == RunStatus::Starting;
  if (status.job == name && is_running) return status.id;
  return runs.waiting != nullptr ? runs.waiting->id : "";
}

std::vector<JobProblem> problems_of_job(const HealthFacts& facts, const std::string& name,
                                        const RunsOfJob& runs, const Rollback& rollback) {
  const JobRecord* job = facts.deployments.job(name);
  const RunResult* last = runs.last;
  const bool is_bad = last != nullptr && !last->good && !last->awaits_faults &&
                      (job == nullptr ||
                       (last->id != std::to_string(job->good_run) && last->time >= job->good_time));
  const auto boards =
      job != nullptr ? board_problems(facts, name, *job, is_bad) : std::map<Problem, Affected>();
  std::vector<JobProblem> problems;
  if (is_bad) problems.push_back(problem_of_run(*last, facts.deployments, boards));
  const SavedOffer* declined = facts.deployments.declined_offer(name);
  if (!is_bad && job != nullptr && declined != nullptr)
    problems.push_back(problem_of_review(*declined, *job));
  // Only the wait of a first run has no end.
  if (job == nullptr && runs.waiting != nullptr)
    problems.push_back(problem_of_wait(*runs.waiting, facts.time - runs.waiting->time));
  if (facts.disk_is_full || (facts.status.job == name && !facts.status.problem.empty()))
    problems.push_back({Problem::CannotSave,
                        facts.disk_is_full ? "the coordinator's disk is full"
                                           : "run " + facts.status.id + " cannot be saved",
                        {},
                        true,
                        "Free some space on the coordinator's disk, and check that its folder can "
                        "be written. It tries again by itself."});
  const std::string open_run = open_run_of(facts, name, runs);
  const JobSchedule schedule = facts.deployments.schedule(name);
  if (schedule.is_overdue(facts.time) && open_run.empty() && !rollback.suspends_age())
    problems.push_back(problem_of_timer(facts.time - schedule.started));
  for (const auto& [kind, affected] : boards)
    problems.push_back(problem_of_boards(kind, affected, name, facts.deployments));
  if (job != nullptr && !job->last.alike_classes.empty())
    problems.push_back({Problem::AlikeClasses,
                        "the " + job->last.alike_classes,
                        {},
                        true,
                        remedy_for_alike_classes(job->last.classes.label)});
  if (!open_run.empty()) refer_to_open_run(open_run, problems);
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

void add_last_run(const RunResult& last, const JobRecord* job, JobHealth& health) {
  health.last_run = last.id;
  if (job != nullptr && std::to_string(job->last.number) == last.id &&
      job->last.number != job->good_run && last.state == RunStatus::Done)
    health.losses = losses_text(*job);
}

JobHealth health_of(const HealthFacts& facts, const std::string& name, const RunsOfJob& runs) {
  JobHealth health{name, true, "no good run yet"};
  if (runs.last != nullptr && runs.last->awaits_faults) health.text = runs.last->ended;
  const Rollback rollback = find_rollback(facts.deployments, name);
  health.problems = problems_of_job(facts, name, runs, rollback);
  health.healthy = std::ranges::none_of(health.problems, &JobProblem::needs_action);
  const JobRecord* job = facts.deployments.job(name);
  if (job != nullptr) health.boards = job->boards.size();
  if (runs.last != nullptr) add_last_run(*runs.last, job, health);
  if (job != nullptr && job->accepted_run() != 0) {
    const std::int64_t time = job->is_last_offer_declined() ? job->earlier_time : job->good_time;
    health.good_run = std::to_string(job->accepted_run());
    health.good_time = time;
    health.text = "last good run " +
                  time_text(static_cast<double>(facts.time) - static_cast<double>(time)) +
                  " ago (run " + health.good_run + ")";
  }
  health.overdue_after_s = facts.deployments.schedule(name).overdue_after_s;
  health.deployed_run = facts.deployments.deployed_run(name);
  if (!rollback.boards.empty()) health.text += ", but " + rollback.text();
  for (const JobProblem& problem : health.problems)
    if (problem.kind != Problem::NotInLastRun &&
        (problem.kind != Problem::Inaccurate || problem.needs_action))
      health.text += "; " + problem.text;
  health.missing = missing_boards(health);
  if (health.healthy && job != nullptr && health.missing.empty())
    health.text += "; " + counted(health.boards, "board") + " connected";
  health.absent = first_boards(health, Problem::NotInLastRun);
  health.odd = first_boards(health, Problem::OddData);
  health.stale = first_boards(health, Problem::NoNewData);
  return health;
}

}  // namespace

std::vector<JobHealth> job_health(const HealthFacts& facts) {
  std::vector<JobHealth> jobs;
  for (const auto& [name, runs] : runs_by_job(facts))
    if (!facts.deployments.schedule(name).is_retired) jobs.push_back(health_of(facts, name, runs));
  return jobs;
}

}  // namespace signet
