#include "agent/offers/alarm_sender.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "agent/follow/alarm_file.hpp"
#include "core/platform/files/process_lock.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace alarm_sender_detail {

constexpr Duration kLookEvery = std::chrono::seconds(3);
// The answer to a message may have been dropped from a full queue.
constexpr Duration kRepeatAfter = std::chrono::hours(1);
// An alarm that only grows leaves so many messages for starts, ends and answers.
constexpr int kReserve = 2;

/// If the coordinator is ahead, the file is another one than it knows, as on a new card.
AlarmsOfJob changes_after(const AlarmsOfJob& all, std::uint64_t saved) {
  AlarmsOfJob changes{all.job, all.until};
  std::ranges::copy_if(all.alarms, std::back_inserter(changes.alarms), [&](const BoardAlarm& one) {
    return one.number > saved || saved > all.until;
  });
  return changes;
}

}  // namespace alarm_sender_detail

void AlarmSender::watch(const std::map<std::string, std::string>& model_paths) {
  std::erase_if(jobs_, [&](const auto& job) { return !model_paths.contains(job.first); });
  for (const auto& [name, model_path] : model_paths) {
    const std::string path = alarm_file_path(model_path, name);
    Watched& job = jobs_[name];
    if (job.path == path) continue;
    job = {.path = path, .alarms = {name}};
    job.state = read(job);
  }
}

AlarmWatch AlarmSender::state_of(const std::string& job) const {
  const auto found = jobs_.find(job);
  return found == jobs_.end() ? AlarmWatch::None : found->second.state;
}

void AlarmSender::connected() {
  saved_.reset();
  is_first_message_ = true;
  next_look_ = Instant::min();
  for (auto& [name, job] : jobs_) job.sent.reset();
}

void AlarmSender::take_offers(const ModelOffers& offers) {
  saved_ = offers.takes_alarms ? std::optional(offers.saved_alarms) : std::nullopt;
}

/// Returns the present state of the service.
AlarmWatch AlarmSender::read(Watched& job) {
  if (const FileStamp stamp = stamp_of(job.path); std::exchange(job.stamp, stamp) != stamp) {
    if (auto alarms = read_alarm_file(job.path, job.alarms.job)) {
      job.alarms = *std::move(alarms);
    } else {
      log_warning("no new alarms can be sent: {}", alarms.error().message);
    }
  }
  if (!ProcessLock::is_taken(alarm_lock_path(job.path))) return AlarmWatch::Stopped;
  return job.alarms.watch == AlarmWatch::WithoutRows ? AlarmWatch::WithoutRows
                                                     : AlarmWatch::Running;
}

AlarmSender::News AlarmSender::look(Instant now, std::int64_t now_s) {
  if (now < due()) return {};
  next_look_ = now + alarm_sender_detail::kLookEvery;
  News news;
  for (auto& [name, job] : jobs_)
    if (const AlarmWatch state = read(job); state != job.state && states_.allows(now)) {
      job.state = state;
      news.has_other_states = true;
    }
  if (news.has_other_states) states_.spend(now);
  news.message = next_message(now, now_s);
  return news;
}

std::optional<BoardAlarms> AlarmSender::next_message(Instant now, std::int64_t now_s) {
  using namespace alarm_sender_detail;
  if (!saved_ || (!is_first_message_ && !messages_.allows(now))) return std::nullopt;
  BoardAlarms message{now_s};
  std::size_t count = 0;
  bool may_go = is_first_message_ || messages_.allows(now, kReserve);
  for (const auto& [name, job] : jobs_) {
    const auto found = saved_->find(name);
    const std::uint64_t saved = found == saved_->end() ? 0 : found->second;
    if (saved == job.alarms.until || (job.sent == job.alarms.until && now < repeat_at_)) continue;
    AlarmsOfJob changes = changes_after(job.alarms, saved);
    if (count + changes.alarms.size() > kBoardAlarmsMax || message.jobs.size() == kOfferedJobsMax)
      break;
    count += changes.alarms.size();
    may_go = may_go || std::ranges::any_of(changes.alarms, [saved](const BoardAlarm& alarm) {
               return alarm.id > saved || !alarm.is_open;
             });
    message.jobs.push_back(std::move(changes));
  }
  if (message.jobs.empty() || !may_go) return std::nullopt;
  for (const AlarmsOfJob& job : message.jobs) jobs_.at(job.job).sent = job.until;
  is_first_message_ = false;
  messages_.spend(now);
  repeat_at_ = now + kRepeatAfter;
  return message;
}

}  // namespace signet
