// A board's agent reports *alarms*, and the owner answers them with *marks*: periods that the
// coordinator passes on to the board. Each change of either has a rising number. Both
// sides say up to which number they have the other's, and get the rest, so that a sleeping
// coordinator, a restart, a new card and a restored backup need no further state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/alarm_cause.hpp"
#include "core/base/log_time.hpp"

namespace signet {

/// The coordinator keeps so many alarms of a board, and no message has more.
inline constexpr std::size_t kBoardAlarmsMax = 1500;
/// Limit in bytes of a class, group or column in an alarm or a mark.
inline constexpr std::size_t kAlarmNameBytesMax = 128;
/// A board may have kBoardMarksMax marks. A list also has their corrections and withdrawals.
inline constexpr std::size_t kBoardMarksMax = 5000, kListedMarksMax = 4 * kBoardMarksMax;
/// Limit of the marks in one message, and of the refusals in one report.
inline constexpr std::size_t kSentMarksMax = 200;

struct BoardAlarm {
  std::uint64_t id = 0;        ///< the number of its first change
  std::uint64_t number = 0;    ///< of its last change
  LogTime from = {}, to = {};  ///< a period with these times covers its rows
  std::uint32_t rows = 0;      ///< that are anomalies, or that the model calls this fault
  std::uint32_t seen_s = 0;    ///< when it last grew, in seconds since 1970
  std::string group = {};      ///< as group_name() gives it; "" in a log without groups
  std::string fault = {};      ///< "" for an anomaly
  std::vector<AlarmCause> causes = {};
  bool is_open = false;        ///< it lasts until the newest row
  bool is_answered = false;    ///< by the table of periods beside the log
  bool is_summary = false;     ///< it stands for several alarms
  bool is_unmarkable = false;  ///< its job reads no periods, or its rows have no dates

  bool operator==(const BoardAlarm&) const = default;
};

/// The state of a job's watcher. These numbers are part of the protocol and never change.
enum class AlarmWatch : std::uint8_t {
  None = 0,  ///< the job has no alarms; also for the numbers of later releases
  Running = 1,
  Stopped = 2,      ///< the agent runs no watchers
  WithoutRows = 3,  ///< the new rows get no answers, as with a dead sensor
  NoNewRows = 4,
  UnreadableRows = 5,
  NoLog = 6,  ///< it has found no row at all
  CannotSave = 7,
  Failing = 8,  ///< it ends or hangs again and again
  UnusableModel = 9,
  Starting = 10,  ///< it still reads the old rows, so the earlier state stands
};

struct AlarmsOfJob {
  std::string job;
  std::uint64_t until = 0;              ///< the number of the last change
  std::vector<BoardAlarm> alarms = {};  ///< in a message, those that the coordinator lacks
  AlarmWatch watch = AlarmWatch::None;  ///< only in files
  std::uint8_t log = 0;                 ///< only in the coordinator's file; see BoardModel
  /// Only in a board's file: the time of the last row that has been scored.
  std::optional<std::int64_t> scored_ms = {};

  bool operator==(const AlarmsOfJob&) const = default;
};

struct BoardAlarms {
  std::int64_t sent_s = 0;  ///< by the clock of BoardAlarm::seen_s, which may be wrong
  std::vector<AlarmsOfJob> jobs = {};
  /// For so long, the board's limit of messages delays new alarms, and ends and states.
  std::uint32_t starts_wait_s = 0, ends_wait_s = 0;

  bool operator==(const BoardAlarms&) const = default;
};

/// What a board has made of a mark. These numbers are part of the protocol and never change.
enum class MarkOutcome : std::uint8_t {
  Waiting = 0,
  Taken = 1,
  Refused = 2,  ///< for a reason of a later release
  NoRows = 3,
  OtherClock = 4,
  Overlap = 5,
  Private = 6,
  UnknownLog = 7,  ///< the board has several logs, or none for the mark's job
  NoGroups = 8,    ///< no job of the board names the column of groups
  Replaced = 9,    ///< by a mark with the same start, for another job with the same log
  Full = 10,
  Postponed = 11,  ///< the log or a file cannot be used; the board tries again before each run
  BeforeLog = 12,  ///< the log begins later; the board looks again too, since it may be restored
};

/// A line for the table of periods of one of a board's logs.
struct Mark {
  std::uint64_t number = 0;
  std::string job = {};  ///< chooses the log; "": the board's only one
  LogTime from = {};
  std::optional<LogTime> to = {};              ///< none: the period is still going on
  std::string label = {};                      ///< "": its rows are left out
  std::string group = {}, group_column = {};   ///< "": all groups, and the column of the job
  bool is_withdrawn = false;                   ///< it only replaces the mark with its start
  MarkOutcome outcome = MarkOutcome::Waiting;  ///< only in files and BoardMarks
  std::string log = {};  ///< only in a board's file: the job of data.paths that names its log

  /// True until the board has decided on it.
  bool waits() const {
    return outcome == MarkOutcome::Waiting || outcome == MarkOutcome::Postponed;
  }
  /// True if the board trains with it.
  bool is_in_force() const { return outcome == MarkOutcome::Taken && !is_withdrawn; }
  /// True if both begin at the same time, for the same group.
  bool starts_with(const Mark& other) const;
  /// True if it corrects or withdraws that mark. Both sides keep the earlier mark until the board
  /// has taken its correction.
  bool replaces(const Mark& earlier) const;
  bool operator==(const Mark&) const = default;
};

struct RefusedMark {
  std::uint64_t number = 0;
  MarkOutcome outcome = MarkOutcome::Refused;

  bool operator==(const RefusedMark&) const = default;
};

/// A board has taken all marks up to a number, except those that it lists.
struct MarkReport {
  std::uint64_t until = 0;
  std::vector<RefusedMark> refused = {};  ///< the newest kSentMarksMax, the newest first
  std::uint64_t digest = 0;               ///< digest_of_marks(); 0: unknown
  /// Of a log that has a mark without an end, when the board last checked its marks.
  std::optional<LogTime> newest_row = {};

  bool operator==(const MarkReport&) const = default;
};

/// A part of a board's marks, for a coordinator that has lost some.
struct BoardMarks {
  std::uint64_t until = 0, digest = 0;  ///< as in MarkReport
  std::uint64_t after = 0;              ///< ModelOffers::wanted_marks_after
  std::vector<Mark> marks = {};         ///< the next ones; the last part ends with `until`

  bool operator==(const BoardMarks&) const = default;
};

/// Of the numbers and times of the marks that are in force. It is never 0.
std::uint64_t digest_of_marks(std::span<const Mark> marks);

/// The first kSentMarksMax of the sorted `marks` whose numbers are above `after`.
std::vector<Mark> marks_after(std::span<const Mark> marks, std::uint64_t after);

}  // namespace signet
