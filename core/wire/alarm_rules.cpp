#include "core/wire/alarm_rules.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <utility>

#include "core/base/check.hpp"

namespace signet {
namespace {

/// The longest part of an alarm that may follow its answer.
std::int64_t answered_rest_ms(const BoardAlarm& alarm) {
  constexpr std::int64_t kAnomalyRestMs = 3'600'000, kTickMs = 1000;
  if (alarm.is_summary) return 0;
  if (alarm.fault.empty()) return kAnomalyRestMs;
  const std::int64_t span_ms = ms_between(alarm.from, alarm.to);
  const std::int64_t rows = std::max<std::int64_t>(alarm.rows, 2);
  // `to` lies a tick after the last row.
  return 2 * (span_ms - std::min(kTickMs, span_ms / rows)) / (rows - 1);
}

bool begin_on_one_day(const BoardAlarm& one, const BoardAlarm& other) {
  constexpr std::int64_t kDayMs = 86'400'000;
  return one.from.clock_ms / kDayMs == other.from.clock_ms / kDayMs;
}

void absorb(const BoardAlarm& later, BoardAlarm& summary) {
  // Both times keep their offsets, because a period cannot have only one.
  summary.from.clock_ms += std::min<std::int64_t>(0, ms_between(summary.from, later.from));
  summary.to.clock_ms += std::max<std::int64_t>(0, ms_between(summary.to, later.to));
  summary.number = std::max(summary.number, later.number);
  summary.seen_s = std::max(summary.seen_s, later.seen_s);
  summary.rows += std::min(later.rows, std::numeric_limits<std::uint32_t>::max() - summary.rows);
  if (summary.group != later.group) summary.group.clear();
  if (summary.fault != later.fault) {
    summary.fault.clear();
    summary.causes.clear();
  }
  for (AlarmCause& cause : summary.causes) cause = {cause.column};
  summary.is_summary = true;
  summary.is_open = summary.is_open || later.is_open;
  summary.is_answered = summary.is_answered && later.is_answered;
  summary.is_unmarkable = summary.is_unmarkable || later.is_unmarkable;
}

}  // namespace

bool touches(const Mark& mark, const BoardAlarm& alarm) {
  return !mark.is_withdrawn && ms_between(mark.from, alarm.to) > 0 &&
         (!mark.to || ms_between(alarm.from, *mark.to) > 0) &&
         (mark.group.empty() || mark.group == alarm.group);
}

std::optional<LogTime> unanswered_from(const BoardAlarm& alarm, std::span<const Mark> marks) {
  const auto covers_start = [&alarm](const Mark& mark) {
    return touches(mark, alarm) && ms_between(mark.from, alarm.from) >= 0;
  };
  LogTime from = alarm.from;
  if (alarm.is_summary && std::ranges::none_of(marks, covers_start)) return from;
  for (const Mark& mark : marks) {
    if (!touches(mark, alarm)) continue;
    if (!mark.to || ms_between(*mark.to, alarm.to) <= answered_rest_ms(alarm)) return std::nullopt;
    from.clock_ms += std::max<std::int64_t>(0, ms_between(from, *mark.to));
  }
  return from;
}

bool overlap(const BoardAlarm& one, const BoardAlarm& other) {
  return ms_between(one.from, other.to) > 0 && ms_between(other.from, one.to) > 0 &&
         one.group == other.group;
}

void merge_old_alarms(std::vector<BoardAlarm>& alarms) {
  SIGNET_CHECK(alarms.size() >= 2, "a summary needs two alarms");
  const auto middle = alarms.begin() + std::ssize(alarms) / 2;
  auto first = std::adjacent_find(alarms.begin(), middle, begin_on_one_day);
  if (first == middle) first = alarms.begin();
  BoardAlarm summary = *first;
  absorb(first[1], summary);
  // Hostile times and offsets could leave the range of a log.
  if (summary.from.is_valid() && summary.to.is_valid()) *first = std::move(summary);
  alarms.erase(first + 1);
}

}  // namespace signet
