#include "agent/offers/watchers.hpp"

#include <utility>

#include "agent/follow/alarm_file.hpp"
#include "agent/model/board_labels.hpp"
#include "core/base/name.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/log.hpp"

namespace signet {

void Watchers::use(const std::vector<ModelLabels>& models, Instant now) {
  std::map<std::string, std::string> wanted;
  std::set<std::string> names;
  for (const ModelLabels& model : models) {
    const std::string job = model.text("job");
    const bool may_report = !config_.privacy.epsilon_max && !is_of_private_job(model);
    if (!may_report || !raises_alarms(model) || !is_name(job) || retired_.contains(job)) continue;
    wanted[job] = model.path;
    names.insert(job);
  }
  sender_.watch(names, program_.empty() ? AlarmWatch::Stopped : AlarmWatch::Starting);
  if (program_.empty()) return;
  std::erase_if(jobs_, [&wanted](const auto& job) {
    return !wanted.contains(job.first) || wanted.at(job.first) != job.second.model;
  });
  // At once, because an anomaly model takes all rows before its first start for history.
  for (const auto& [job, model] : wanted)
    if (!jobs_.contains(job)) start(job, jobs_.emplace(job, Watcher{model}).first->second, now);
}

void Watchers::start(const std::string& job, Watcher& watcher, Instant now) {
  AgentConfig reading;
  reading.log_level = config_.log_level;
  reading.renamed = config_.renamed;
  reading.encoding = config_.encoding;
  reading.shares_readings = config_.shares_readings;
  const std::string settings = agent_config_text(reading);
  const auto marks = config_.further_periods.find(config_.data_path_of(job));
  auto process = ChildProcess::start(
      {.words = {"signet-agent", kWatchCommand, watcher.model, config_.watched_path_of(job),
                 marks == config_.further_periods.end() ? "" : marks->second},
       .input = settings,
       .program = program_});
  if (process) {
    watcher.process.emplace(*std::move(process));
    return;
  }
  log_warning("the watcher of job '{}' was not started: {}", job, process.error().message);
  watcher.health.fail(now, AlarmWatch::Failing);
}

void Watchers::take_news() {
  for (auto& [job, watcher] : jobs_) {
    if (!watcher.process) continue;
    const std::size_t before = watcher.received.size();
    watcher.process->read(watcher.received);
    watcher.has_spoken = watcher.has_spoken || watcher.received.size() > before;
    if (auto alarms = take_watcher_frames(watcher.received)) {
      watcher.works = true;
      sender_.take_alarms(job, *std::move(alarms));
    }
  }
}

void Watchers::check(const std::string& job, Watcher& watcher, Instant now) {
  if (!watcher.process) return;
  watcher.health.look(std::exchange(watcher.has_spoken, false), watcher.works);
  if (watcher.health.hangs()) watcher.process->kill();
  const auto ending = watcher.process->ending();
  if (!ending && !watcher.health.hangs()) return;
  log_warning("the watcher of job '{}' {}, and is started again", job,
              ending ? "has ended with " + ending->text() : "hangs");
  const bool has_refused_model =
      ending && !ending->by_signal && ending->number == static_cast<int>(ExitCode::Configuration);
  watcher.health.fail(now, has_refused_model ? AlarmWatch::UnusableModel : AlarmWatch::Failing);
  watcher.process.reset();
  watcher.received.clear();
  watcher.works = false;
}

void Watchers::look(Instant now) {
  if (now < due()) return;
  next_look_ = now + WatcherHealth::kLookEvery;
  take_news();
  for (auto& [job, watcher] : jobs_) {
    check(job, watcher, now);
    if (!watcher.process && watcher.health.may_start(now)) start(job, watcher, now);
    sender_.set_failure(job, watcher.health.failure());
  }
}

}  // namespace signet
