#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "core/wire/alarm_messages.hpp"

namespace signet {

/// Makes the alarms that the coordinator gets from the runs of rows that a model flags, and numbers
/// their changes. No I/O or clock: `now_ms` is the board's time since 1970, which may go back.
class AlarmJournal {
 public:
  /// Shorter runs are no alarms. Those of one class and group merge if they are less far apart.
  static constexpr std::uint32_t kRowsMin = 3;
  static constexpr std::int64_t kApartMinMs = 600'000;
  /// The last alarm of a day of the log stands for all further ones. So many are kept that none is
  /// lost while the coordinator sleeps for a week.
  static constexpr std::size_t kPerDayMax = 50, kKeptMax = 8 * kPerDayMax;

  /// What has happened since forget_change().
  enum class Change { None, Growth, News };

  /// The saved alarms that were open have ended with their service.
  AlarmJournal(AlarmsOfJob saved, std::int64_t now_ms);

  /// Takes a run without `id`, `number` and `seen_s`. A group has one open run at most, which is
  /// given again as it grows, and a last time when it has ended.
  void add(BoardAlarm run, std::int64_t now_ms);
  /// Sets which alarms are answered by the periods beside the log.
  void answer(std::span<const Mark> periods, std::int64_t now_ms);
  void set_watch(AlarmWatch watch);

  const AlarmsOfJob& alarms() const { return all_; }
  Change change() const { return change_; }
  void forget_change() { change_ = Change::None; }

 private:
  struct OpenRun {
    std::uint64_t alarm = 0;  ///< its id
    std::uint32_t rows = 0;   ///< that the alarm has counted
  };

  BoardAlarm* alarm_for(const BoardAlarm& run);
  void note_change(BoardAlarm& alarm, Change change, std::int64_t now_ms);

  AlarmsOfJob all_;
  std::map<std::string, OpenRun> open_;  // by group
  Change change_ = Change::None;
};

}  // namespace signet
