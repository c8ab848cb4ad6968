#include "core/predict/alarms/alarm_notices.hpp"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <utility>

#include "core/data/levels.hpp"
#include "core/input/periods/period.hpp"
#include "core/predict/alarms/alarms.hpp"
#include "core/predict/alarms/fault_alarms.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {
namespace alarm_notices_detail {

/// The fault that the model names, or "" for an anomaly; none for a normal sample.
std::optional<std::string> finding_of(const ModelCard& card, const Predictions& answers,
                                      std::size_t sample) {
  if (!names_faults(card))
    return answers.alarms.at(sample).is_anomaly ? std::optional(std::string()) : std::nullopt;
  const std::size_t answer = most_likely(answers, sample);
  if (std::cmp_equal(answer, label_named(card.data.normal_class, card.class_names).value_or(-1)))
    return std::nullopt;
  return name_or_number(card.class_names, answer);
}

}  // namespace alarm_notices_detail

std::vector<AlarmNotice> AlarmNotices::add(const ModelCard& card, const Predictions& answers,
                                           std::span<const SamplePlace> places) {
  interval_ms_ = card.data.table.interval_ms;
  step_ = card.data.series.step;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const SamplePlace& place = places[i];
    has_fractions_ = has_fractions_ || place.time->clock_ms % 1000 != 0;
    // The groups of a log may reach midnight in any order.
    if (const std::int32_t days = place.time->day - day_; days > 0 || days < -1) {
      day_ = place.time->day;
      starts_ = 0;
    }
    const auto finding = alarm_notices_detail::finding_of(card, answers, i);
    OfGroup& alarms = open_[place.group];
    for (Alarm& alarm : alarms) alarm.quiet = finding == alarm.notice.fault ? 0 : alarm.quiet + 1;
    end_quiet(alarms, place);
    if (finding) {
      Alarm& alarm = extend(alarms, *finding, place);
      if (finding->empty()) {
        alarm.notice.score = std::max(alarm.notice.score, answers.errors[i]);
        alarm.notice.causes = answers.alarms[i].causes;
      }
      if (alarm.notice.rows >= kRowsMin && !std::exchange(alarm.has_started, true)) {
        ++starts_;
        tell(alarm, true);
      }
    }
    if (alarms.empty()) open_.erase(place.group);
  }
  return std::exchange(notices_, {});
}

bool AlarmNotices::is_over(const Alarm& alarm, const SamplePlace& place) const {
  if (alarm.has_started && starts_ >= kStartsPerDayMax) return false;
  if (place.begins_series || alarm.quiet >= Alarms::kQuietSamples) return true;
  return !alarm.notice.fault.empty() && alarm.quiet > 0 &&
         (!alarm.has_started || std::abs(ms_between(alarm.notice.to, *place.time)) >= kQuietMs);
}

void AlarmNotices::end_quiet(OfGroup& alarms, const SamplePlace& place) {
  const std::size_t told = notices_.size();
  std::erase_if(alarms, [&](const Alarm& alarm) {
    if (!is_over(alarm, place)) return false;
    if (alarm.has_started) tell(alarm, false);
    return true;
  });
  const auto lasting = std::ranges::find(alarms, true, &Alarm::has_started);
  if (notices_.size() > told && lasting != alarms.end()) tell(*lasting, true);
}

AlarmNotices::Alarm& AlarmNotices::extend(OfGroup& alarms, const std::string& fault,
                                          const SamplePlace& place) {
  const WrittenTime& time = *place.time;
  const auto open =
      std::ranges::find_if(alarms, [&](const Alarm& one) { return one.notice.fault == fault; });
  if (open == alarms.end())
    return alarms.emplace_back(Alarm{{false, time, time, 1, place.group, fault}});
  AlarmNotice& notice = open->notice;
  // A clock may be set back.
  if (ms_between(notice.from, time) < 0) notice.from = time;
  if (ms_between(notice.to, time) > 0) notice.to = time;
  notice.rows += step_;
  return *open;
}

void AlarmNotices::tell(const Alarm& alarm, bool is_start) {
  AlarmNotice& notice = notices_.emplace_back(alarm.notice);
  notice.is_start = is_start;
  notice.to = end_after(notice.to, interval_ms_, has_fractions_);
}

}  // namespace signet
