#include "core/predict/alarms/alarm_list.hpp"

#include <algorithm>
#include <utility>

#include "core/base/error.hpp"

namespace signet {

Status check_alarm_time(const SamplePlace& place, bool has_seen_dates) {
  const bool is_dated = place.time && place.time->has_date;
  if (!is_dated && !has_seen_dates)
    return make_error(ErrorKind::Mismatch, "--alarms: no column has the date and time of the rows",
                      "leave out --alarms to get a line for each row");
  if (is_dated && place.time->is_ambiguous())
    return make_error(ErrorKind::Mismatch,
                      "--alarms: the dates of the rows may have the day or the month first",
                      "set data.dates in the job, and train again");
  return {};
}

WrittenTime end_after(const WrittenTime& last, std::int64_t interval_ms, bool has_fractions) {
  const std::int64_t tick_ms = has_fractions ? 1 : 1000;
  return time_after(last, interval_ms > 0 ? interval_ms : tick_ms);
}

Result<std::vector<AnomalyAlarm>> AlarmList::add(const Predictions& answers,
                                                 std::span<const SamplePlace> places) {
  std::vector<AnomalyAlarm> ended;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const SamplePlace& place = places[i];
    const AlarmState& state = answers.alarms[i];
    const bool is_dated = place.time && place.time->has_date;
    has_dates_ = has_dates_ || is_dated;
    has_fractions_ = has_fractions_ || (is_dated && place.time->clock_ms % 1000 != 0);
    // The row that has ended an alarm may have had no answer, because of a dead column.
    if (place.begins_series || state.phase == AlarmPhase::End || state.phase == AlarmPhase::Start)
      close(place.group, ended);
    if (!state.is_anomaly) continue;
    if (auto usable = check_alarm_time(place, has_dates_); !usable) return usable.error();
    if (is_dated) extend(place, answers.errors[i], state);
  }
  return ended;
}

std::vector<AnomalyAlarm> AlarmList::finish() {
  std::vector<AnomalyAlarm> ended;
  while (!open_.empty()) close(std::string(open_.begin()->first), ended);
  return ended;
}

void AlarmList::extend(const SamplePlace& place, double score, const AlarmState& state) {
  const WrittenTime& time = *place.time;
  AnomalyAlarm& alarm =
      open_.try_emplace(place.group, AnomalyAlarm{time, time, score, {}, place.group})
          .first->second;
  // A clock may be set back.
  if (time.latest_utc_ms(0) < alarm.from.latest_utc_ms(0)) alarm.from = time;
  if (time.latest_utc_ms(0) > alarm.to.latest_utc_ms(0)) alarm.to = time;
  alarm.score = std::max(alarm.score, score);
  alarm.causes = state.causes;
  ++alarm.rows;
}

void AlarmList::close(const std::string& group, std::vector<AnomalyAlarm>& ended) {
  auto open = open_.extract(group);
  if (open.empty()) return;
  AnomalyAlarm& alarm = ended.emplace_back(std::move(open.mapped()));
  alarm.to = end_after(alarm.to, interval_ms_, has_fractions_);
}

}  // namespace signet
