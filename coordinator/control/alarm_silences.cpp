#include "coordinator/control/alarm_silences.hpp"

#include <utility>

#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace {

std::optional<AlarmSilence> delay_of(const AlarmBook& book, std::int64_t now) {
  const auto for_time = [now](std::int64_t until) {
    constexpr std::int64_t kStepS = 300;
    const std::int64_t rounded_s = (until - now + kStepS - 1) / kStepS * kStepS;
    return "it has used up its messages, so for up to " + time_text(static_cast<double>(rounded_s));
  };
  if (now < book.starts_late_until)
    return {{"delayed", for_time(book.starts_late_until) + ", even new alarms wait on the board"}};
  if (now >= book.ends_late_until) return std::nullopt;
  return {{"delayed", for_time(book.ends_late_until) +
                          ", the ends of alarms and the state of its log wait on the board; new "
                          "alarms still arrive at once"}};
}

}  // namespace

std::string AlarmSilence::text() const {
  return (job.empty() ? "" : "in the job " + quoted_text(job) + ", ") + reason +
         (remedy.empty() ? "" : "; " + remedy);
}

std::optional<AlarmSilence> silence_of(AlarmWatch state, const std::string& job) {
  switch (state) {
    case AlarmWatch::None:
    case AlarmWatch::Starting:
    case AlarmWatch::Running: break;
    case AlarmWatch::Stopped:
      return {{"no_service", "its agent does not watch the log", job,
               "upgrade the agent, and start it with `serve`, as its service does"}};
    case AlarmWatch::WithoutRows:
      return {{"no_rows", "its new rows lack readings that the model needs", job,
               "check its sensors and their cables"}};
    case AlarmWatch::NoNewRows:
      return {{"no_new_rows", "its log has stopped growing", job,
               "check the program that writes the log, and the space on its disk"}};
    case AlarmWatch::UnreadableRows:
      return {{"unreadable_rows", "its new rows cannot be read", job,
               "let the logger write the columns and the formats that the job was trained on"}};
    case AlarmWatch::NoLog:
      return {{"no_log", "its agent finds no usable data to watch", job,
               "check the logger, the disk with its data, and the path of the job's log, which "
               "`signet set` or agent.toml gives"}};
    case AlarmWatch::CannotSave:
      return {{"cannot_save", "it cannot save its alarms, so a reboot may lose some", job,
               "free some space on its card, or replace a card that has become read-only"}};
    case AlarmWatch::Failing:
      return {{"failing", "its watcher keeps failing", job,
               "check its memory and its disk, or use a smaller model; `sudo journalctl -u "
               "signet-agent` on the board has the error"}};
    case AlarmWatch::UnusableModel:
      return {{"unusable_model", "its model cannot be used for alarms", job,
               "start the job again; an anomaly model needs normal data on this board"}};
  }
  return std::nullopt;
}

AlarmSilence silence_without_files() {
  return {"no_files", "its agent is set to keep no model files", "",
          "remove model.every_s = 0 from its agent.toml"};
}

std::vector<AlarmSilence> silences_of_board(const Deployments& deployments, const AlarmBook& book,
                                            const std::string& board, std::int64_t now) {
  const auto known = deployments.record().boards.find(board);
  if (known == deployments.record().boards.end())
    return {{"never_connected", "there has been no connection yet"}};
  const BoardRecord& record = known->second;
  if (record.budget.limit) return {{"privacy_limit", "a board with a privacy limit sends none"}};
  if (record.support != ModelSupport::Offers) return {silence_without_files()};
  std::vector<AlarmSilence> silences;
  for (const BoardModel& model : record.models)
    if (model.outcome == OfferOutcome::Private)
      silences.push_back(
          {"private_job", "alarms stay on the board, because the job is private", model.job});
  for (const auto& [job, watch] : book.watches)
    if (auto silence = silence_of(watch.state, job)) silences.push_back(*std::move(silence));
  std::erase_if(silences,
                [&](const AlarmSilence& one) { return deployments.schedule(one.job).is_retired; });
  if (silences.empty() && book.watches.empty())
    silences.push_back({"no_model", "no model of an anomaly job or a job for faults is in use"});
  if (auto delay = delay_of(book, now)) silences.push_back(*std::move(delay));
  return silences;
}

}  // namespace signet
