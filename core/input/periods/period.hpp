// Loggers write no labels, and an owner learns of a fault afterwards. A table of periods beside the
// log says from when to when a machine had which fault. period_files.hpp finds such tables,
// period_table.hpp parses one, log_periods.hpp matches them with rows, and features/periods.cpp
// labels the rows or leaves them out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// Negative if `end` is earlier. Times with offsets are compared as instants, and all others by
/// their clocks as written.
std::int64_t ms_between(const WrittenTime& start, const WrittenTime& end);

/// The group of a log's row as a table or a command can name it: trimmed, printable UTF-8. The
/// empty group is "(empty)", because an empty cell of a table means all groups.
std::string group_name(std::string_view row_group);

/// A line of a table of periods. Its times have dates, and either both or neither have an offset.
struct Period {
  FilePlace place;
  WrittenTime from;
  std::optional<WrittenTime> to = {};  ///< excluded; none: the period is still going on
  std::string label = {};              ///< "": its rows are left out
  std::string group = {};              ///< "": it applies to all groups
  /// It leaves out only the rows that no other period has. A mark without a class does that, so
  /// that one mark can answer all alarms between those that the owner has judged.
  bool yields = false;

  /// True if it has a moment from `first` to `last`, or within `margin_ms` of them.
  bool touches(const WrittenTime& first, const WrittenTime& last, std::int64_t margin_ms) const;
  bool contains(const WrittenTime& time) const { return touches(time, time, 0); }
  /// True if it has no end, or one that is more than `margin_ms` after `time`.
  bool outlasts(const WrittenTime& time, std::int64_t margin_ms) const {
    return !to || ms_between(time, *to) > margin_ms;
  }
  bool applies_to(std::string_view row_group) const {
    return group.empty() || group == row_group || group == group_name(row_group);
  }
  /// True if no row may belong to both.
  bool excludes(const Period& other) const {
    return label != other.label && !yields && !other.yields;
  }
  /// True if data.keep and data.delete_old must keep a row from `first` to `last` for its sake.
  bool needs(const WrittenTime& first, const WrittenTime& last) const {
    return !label.empty() && touches(first, last, kMsPerDay);
  }
  /// False if comparing it with this time of a log would be a guess: one of them has no offset,
  /// and the other is not a local time of the log.
  bool shares_clock(const WrittenTime& time) const;
};

/// The error for two periods with different labels that have a moment in common.
Error conflict_of(const Period& period, const Period& other);

/// The moment that decides the period of a row: its time, or the middle of its data.interval.
WrittenTime deciding_time(const DataSpec& spec, const WrittenTime& row_time);

/// A time as people and spreadsheets write it, such as 2026-03-04 14:05:00.
std::string period_time_text(const WrittenTime& time);

}  // namespace signet
