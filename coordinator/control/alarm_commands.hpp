#pragma once

#include <optional>
#include <string>
#include <vector>

#include "coordinator/control/alarm_answers.hpp"
#include "coordinator/deployment/job_marks.hpp"
#include "core/input/periods/new_line.hpp"

namespace signet {

struct ListedAlarm {
  const std::string* job;
  const JobMarks* marks;
  const BoardAlarm* alarm;
  std::optional<LogTime> unanswered_from;
};

/// The command that makes a mark in the job's log on a board; "" if a name cannot be typed.
std::string mark_command(const std::string& board, const AlarmBook& book, const std::string& job,
                         const NewLine& line);

/// Writes the commands that answer the alarms of one board.
class AlarmCommands {
 public:
  /// The references, and those in `all`, must outlive the object.
  AlarmCommands(const std::string& board, const AlarmBook& book, std::vector<ListedAlarm> all)
      : board_(board), book_(book), all_(std::move(all)) {}

  void add_to(const ListedAlarm& one, AlarmAnswer& answer) const;
  /// See BoardAlarmsAnswer::leave_out.
  std::vector<std::string> for_all() const;

 private:
  std::string command(const std::string& job, const NewLine& line) const {
    return mark_command(board_, book_, job, line);
  }
  NewLine confirmation(const ListedAlarm& one, NewLine line) const;

  const std::string& board_;
  const AlarmBook& book_;
  std::vector<ListedAlarm> all_;
};

}  // namespace signet
