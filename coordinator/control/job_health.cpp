#include "coordinator/control/job_health.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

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

BoardModel reported_model(const Deployments& deployments, const std::string& board,
                          const std::string& job) {
  const auto known = deployments.record().boards.find(board);
  if (known == deployments.record().boards.end()) return {};
  const auto model = std::ranges::find(known->second.models, job, &BoardModel::job);
  return model == known->second.models.end() ? BoardModel() : *model;
}

void add_problem(const std::string& text, JobHealth& health) {
  health.healthy = false;
  health.text += "; " + text;
}

void add_boards(const HealthFacts& facts, const JobRecord& job, JobHealth& health) {
  std::uint32_t stale_days = 0;  // of the log that stopped last
  std::vector<std::string> unusual;
  health.boards = job.boards.size();
  for (const auto& [board, attendance] : job.boards) {
    const Connection* connection = facts.connections.find(board);
    if (connection == nullptr || !connection->is_connected(facts.now)) {
      health.missing.push_back(board);
      continue;
    }
    if (attendance == Attendance::Absent) health.absent.push_back(board);
    if (attendance == Attendance::Odd) health.odd.push_back(board);
    const BoardModel model = reported_model(facts.deployments, board, health.name);
    if (model.stays_unusual) unusual.push_back(board);
    if (const std::uint32_t days = model.data_age_days; days >= kStaleDays) {
      stale_days = health.stale.empty() ? days : std::min(days, stale_days);
      health.stale.push_back(board);
    }
  }
  const auto list = [&health](const std::string& label, std::vector<std::string>& names) {
    if (!names.empty()) add_problem(label + ": " + names_text(names), health);
    names.resize(std::min(names.size(), kAwaitedNamesMax));
  };
  list("missing", health.missing);
  list("not in the last run", health.absent);
  list("odd data or votes", health.odd);
  list("no new data for " + counted(stale_days, "day"), health.stale);
  list("a lasting anomaly (see `signet deploy --new-normal`)", unusual);
  if (health.healthy) health.text += "; " + counted(health.boards, "board") + " connected";
}

JobHealth health_of(const HealthFacts& facts, const std::string& name, const RunsOfJob& runs) {
  JobHealth health{name, true, "no good run yet"};
  const JobRecord* job = facts.deployments.job(name);
  if (job != nullptr) {
    health.good_run = std::to_string(job->good_run);
    health.good_time = job->good_time;
    health.text = "last good run " +
                  time_text(static_cast<double>(facts.time) - static_cast<double>(job->good_time)) +
                  " ago (run " + health.good_run + ")";
  }
  if (const RunResult* last = runs.last; last != nullptr && !last->good &&
                                         last->id != health.good_run &&
                                         last->time >= health.good_time.value_or(0))
    add_problem("run " + last->id +
                    (last->state == RunStatus::Failed ? " has failed"
                     : last->withheld.empty()         ? " gave no useful model"
                                                      : " is withheld: " + last->withheld),
                health);
  if (job != nullptr) add_boards(facts, *job, health);
  // Only the wait of a first run has no end.
  if (job == nullptr && runs.waiting != nullptr)
    add_problem("run " + runs.waiting->id + " waits for boards", health);
  return health;
}

}  // namespace

std::vector<JobHealth> job_health(const HealthFacts& facts) {
  std::vector<JobHealth> jobs;
  for (const auto& [name, runs] : runs_by_job(facts)) jobs.push_back(health_of(facts, name, runs));
  return jobs;
}

}  // namespace signet
