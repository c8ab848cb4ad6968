#include "core/wire/alarm_messages.hpp"

namespace signet {

bool Mark::starts_with(const Mark& other) const {
  return group == other.group && from.offset_min.has_value() == other.from.offset_min.has_value() &&
         ms_between(from, other.from) == 0;
}

bool Mark::replaces(const Mark& earlier) const {
  return earlier.number < number && starts_with(earlier) &&
         (job == earlier.job || job.empty() || earlier.job.empty());
}

bool touches(const Mark& mark, const BoardAlarm& alarm) {
  return !mark.is_withdrawn && ms_between(mark.from, alarm.to) > 0 &&
         (!mark.to || ms_between(alarm.from, *mark.to) > 0) &&
         (mark.group.empty() || mark.group == alarm.group);
}

std::optional<LogTime> unanswered_from(const BoardAlarm& alarm, std::span<const Mark> marks) {
  constexpr std::int64_t kRestMaxMs = 3'600'000;
  LogTime from = alarm.from;
  for (const Mark& mark : marks) {
    if (!touches(mark, alarm)) continue;
    if (!mark.to || ms_between(*mark.to, alarm.to) <= kRestMaxMs) return std::nullopt;
    if (const std::int64_t covered_ms = ms_between(from, *mark.to); covered_ms > 0)
      from.clock_ms += covered_ms;
  }
  return from;
}

}  // namespace signet
