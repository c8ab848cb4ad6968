#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordinator/deployment/alarm_book.hpp"

namespace signet {

/// The marks of a book that are meant for the log of one job, and what they make of its alarms.
class JobMarks {
 public:
  JobMarks(const AlarmBook& book, const std::string& job);

  /// See unanswered_from() in core/wire/alarm_rules.hpp. A mark that the board has refused is no
  /// answer, unless the alarm's rows are gone, or no mark can reach them.
  std::optional<LogTime> unanswered_from(const BoardAlarm& alarm) const;
  /// The newest mark that touches the alarm and counts, preferably with a class; null without one.
  const Mark* answer_to(const BoardAlarm& alarm) const;
  /// A refused mark that touches the alarm, and is newer than that; null without one.
  const Mark* refusal_of(const BoardAlarm& alarm) const;

 private:
  /// Finds the few marks that may touch an alarm, without a look at all of them.
  class Index {
   public:
    explicit Index(std::vector<Mark> marks = {});
    std::span<const Mark> near(const BoardAlarm& alarm) const;

   private:
    std::vector<Mark> marks_;
    std::vector<std::int64_t> reaches_ms_;  // the latest end up to each mark
    std::size_t with_offsets_ = 0;
  };

  const Index& counting_for(const BoardAlarm& alarm) const {
    return alarm.is_unmarkable ? all_ : valid_;
  }

  Index valid_, all_;
};

/// The class of a fault, "anomaly", or "several" for a summary of different faults.
std::string alarm_kind(const BoardAlarm& alarm);

}  // namespace signet
