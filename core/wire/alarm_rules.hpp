// The rules for reported alarms that a board and its coordinator share. docs/rules.md states them
// for users.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/wire/alarm_messages.hpp"

namespace signet {

/// True if the mark has a moment of the alarm, and applies to its group.
bool touches(const Mark& mark, const BoardAlarm& alarm);

/// Where the part of `alarm` begins that `marks` leave unanswered; none if they answer it.
///
/// An alarm is answered if a mark touches it, and it does not go on after the last one. A fault
/// goes on with three rows. An anomaly needs an hour, because it outlasts its cause. A summary has
/// unrelated alarms, so marks must cover both its start and its end.
std::optional<LogTime> unanswered_from(const BoardAlarm& alarm, std::span<const Mark> marks);

/// True if both have the same group and a moment in common.
bool overlap(const BoardAlarm& one, const BoardAlarm& other);
/// Two findings are one alarm if they overlap and name the same fault.
inline bool is_same_alarm(const BoardAlarm& one, const BoardAlarm& other) {
  return one.fault == other.fault && overlap(one, other);
}

/// Makes room in a list that has the oldest alarm first, by merging two old ones into a summary. It
/// prefers two of the same day. The summary has the earlier id and the later number, so that a
/// coordinator gets it only if it lacks one of them. There must be two alarms.
void merge_old_alarms(std::vector<BoardAlarm>& alarms);

}  // namespace signet
