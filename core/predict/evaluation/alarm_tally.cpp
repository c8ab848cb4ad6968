#include "core/predict/evaluation/alarm_tally.hpp"

#include <algorithm>
#include <cstdlib>
#include <span>
#include <tuple>
#include <utility>

#include "core/data/levels.hpp"

namespace signet {

void AlarmCounts::add(const AlarmCounts& other) {
  for (const auto count :
       {&AlarmCounts::normal_samples, &AlarmCounts::normal_above, &AlarmCounts::faulty_samples,
        &AlarmCounts::faulty_above, &AlarmCounts::answered_samples, &AlarmCounts::alarms,
        &AlarmCounts::false_alarms, &AlarmCounts::events, &AlarmCounts::events_found})
    this->*count += other.*count;
  has_labels = has_labels || other.has_labels;
  has_dates = has_dates || other.has_dates;
  months += other.months;
  alarm_list.insert(alarm_list.end(), other.alarm_list.begin(), other.alarm_list.end());
  event_list.insert(event_list.end(), other.event_list.begin(), other.event_list.end());
}

std::optional<double> AlarmCounts::false_alarms_a_month() const {
  if (!has_dates || months <= 0) return std::nullopt;
  return static_cast<double>(false_alarms) / months;
}

std::optional<std::int64_t> AlarmCounts::median_delay_ms() const {
  std::vector<std::int64_t> delays;
  for (const CountedEvent& event : event_list)
    if (event.delay_ms) delays.push_back(*event.delay_ms);
  if (!has_dates || delays.empty()) return std::nullopt;
  std::ranges::sort(delays);
  return (delays[(delays.size() - 1) / 2] + delays[delays.size() / 2]) / 2;
}

AlarmTally::AlarmTally(const ModelCard& card, AlarmFinder::Rule rule)
    : rule_(rule), normal_(label_named(card.data.normal_class, card.class_names)), finder_(rule) {
  finder_.use(card, card.data.series.step);
}

/// The finder needs dates, so samples without one are a minute apart.
const SamplePlace& AlarmTally::with_date(const SamplePlace& place) {
  constexpr std::int64_t kMinuteMs = 60'000;
  const SamplePlace* dated = &place;
  if (place.time && has_date(place)) {
    counts_.has_dates = true;
    time_ = *place.time;
  } else {
    if (!counts_.has_dates) time_ = time_after(time_, kMinuteMs);
    dated = &(dated_ = place);
    dated_.time = time_;
    if (counts_.has_dates && rule_ == AlarmFinder::Rule::Calm) dated_.time.reset();
  }
  return *dated;
}

void AlarmTally::follow_event(Group& group, const SamplePlace& place, const Truth& truth,
                              bool is_counted) {
  if (place.begins_series || truth.kind == Truth::Kind::Normal) group.fault.reset();
  if (truth.kind != Truth::Kind::Fault) return;
  if (group.fault != truth.fault) {
    group.fault = truth.fault;
    group.event = is_counted ? counts_.event_list.size() : kNoEvent;
    if (is_counted) counts_.event_list.push_back({place.group, *group.fault, time_, time_});
  }
  if (group.event != kNoEvent) counts_.event_list[group.event].last = time_;
}

bool AlarmTally::add(const Predictions& answers, std::size_t sample, const SamplePlace& place,
                     const Truth& truth, bool is_counted) {
  constexpr std::int64_t kGapMs = 7 * kMsPerDay;
  const SamplePlace& dated = with_date(place);
  const auto [entry, is_new] = groups_.try_emplace(place.group);
  Group& group = entry->second;
  if (is_new) group.key = group_key(place.group);
  follow_event(group, place, truth, is_counted);
  const std::int64_t ms = time_.latest_utc_ms(0);
  const bool flagged = is_flagged(answers, sample, normal_);
  const bool is_normal = truth.kind == Truth::Kind::Normal;
  const bool is_fault = truth.kind == Truth::Kind::Fault;
  if (is_counted) {
    const std::int64_t passed_ms = std::abs(ms - std::exchange(group.last_ms, ms).value_or(ms));
    group.covered_ms += passed_ms <= kGapMs ? passed_ms : 0;
    if (is_normal || is_fault) ++(is_fault ? counts_.faulty_samples : counts_.normal_samples);
    if (flagged && (is_normal || is_fault))
      ++(is_fault ? counts_.faulty_above : counts_.normal_above);
  }
  // See SampleSink::calls_normal().
  if (rule_ == AlarmFinder::Rule::Calm && !flagged && !place.dead_columns.empty()) return false;
  counts_.answered_samples += is_counted ? 1 : 0;
  std::ignore = finder_.add(answers, sample, dated);  // It only fails for the lack of a date.
  ++samples_;
  if (flagged)
    flagged_.push_back({samples_, ms, group.key, is_counted, is_normal, is_fault,
                        is_fault ? group.event : kNoEvent});
  return true;
}

void AlarmTally::judge(Alarm alarm) {
  const auto at = [this](std::uint64_t number) {
    return std::ranges::lower_bound(flagged_, number, {}, &Flagged::number);
  };
  const std::int64_t start_ms = at(alarm.start_sample)->ms;
  bool is_counted = false, has_normal = false, has_fault = false, has_event = false;
  for (const Flagged& one : std::span(at(alarm.first_sample), at(alarm.last_sample + 1))) {
    if (one.group_key != alarm.group_key || !one.is_counted) continue;
    is_counted = true;
    has_normal = has_normal || one.is_normal;
    has_fault = has_fault || one.is_fault;
    if (one.event == kNoEvent) continue;
    has_event = true;
    CountedEvent& event = counts_.event_list[one.event];
    const std::int64_t delay_ms =
        std::max<std::int64_t>(0, std::max(start_ms, one.ms) - event.first.latest_utc_ms(0));
    event.delay_ms = std::min(delay_ms, event.delay_ms.value_or(delay_ms));
  }
  if (!is_counted) return;
  using enum CountedAlarm::Verdict;
  const bool is_false = has_normal && !has_fault;
  counts_.alarms += has_event || is_false ? 1 : 0;
  counts_.false_alarms += is_false ? 1 : 0;
  const auto without_event = is_false ? False : Unknown;
  counts_.alarm_list.push_back({std::move(alarm), has_event ? True : without_event});
}

AlarmCounts AlarmTally::finish() && {
  constexpr double kMonthMs = 365.25 / 12 * kMsPerDay;
  for (Alarm& alarm : finder_.finish())
    if (!alarm.is_open) judge(std::move(alarm));
  std::ranges::sort(counts_.alarm_list, {},
                    [](const CountedAlarm& one) { return one.alarm.first_sample; });
  counts_.events = counts_.event_list.size();
  for (const CountedEvent& event : counts_.event_list)
    counts_.events_found += event.delay_ms ? 1 : 0;
  for (const auto& [name, group] : groups_)
    counts_.months = std::max(counts_.months, static_cast<double>(group.covered_ms) / kMonthMs);
  return std::move(counts_);
}

}  // namespace signet
