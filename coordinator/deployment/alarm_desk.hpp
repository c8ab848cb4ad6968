#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/deployment/alarm_book.hpp"

namespace signet {

/// An alarm that has just arrived without an answer, or has gone on after its answer.
struct NewAlarm {
  std::string board, job;
  BoardAlarm alarm;
  LogTime from;  ///< of its unanswered part
};

/// The coordinator's only list of alarms, and their marks, as a state machine without I/O or clock:
/// times are seconds since 1970. See core/wire/alarm_messages.hpp.
class AlarmDesk {
 public:
  /// For so long, an answered alarm is kept.
  static constexpr std::int64_t kKeptDays = 30;

  /// A desk without books.
  static const AlarmDesk& none();

  const AlarmBooks& books() const { return books_; }
  /// Empty for a board without alarms and marks.
  const AlarmBook& book(const std::string& board) const;
  /// Adds the numbers of the saved alarms; see also MarkBook::complete().
  void complete(ModelOffers& offers) const;

  /// Beyond kBoardAlarmsMax, the oldest answered alarms are dropped, and then old ones are merged.
  std::vector<NewAlarm> receive(const std::string& board, BoardAlarms news, std::int64_t now);
  // These return true if the board needs new offers.
  bool report(const std::string& board, const ModelReport& report);
  bool receive(const std::string& board, const BoardMarks& part, std::int64_t now);

  /// The board's book with further marks, for put(). Fails like MarkBook::add().
  Result<AlarmBook> with_marks(const std::string& board, std::vector<Mark> marks,
                               std::int64_t now) const;
  /// The book of `from` with the marks that an earlier board named `to` has left. Fails with Full.
  Result<AlarmBook> renamed(const std::string& from, const std::string& to, std::int64_t now) const;
  void put(const std::string& board, AlarmBook book);
  /// Drops all that the board has reported. Its marks wait again, because a board is also revoked
  /// to let a new card join under its name; see MarkBook::hand_on().
  void forget(const std::string& board, const LogTime& present);

  /// Its file no longer has the board's book.
  void note_unsaved(const std::string& board) { changed_.insert(board); }
  /// The boards whose books have changed or gone since the last call.
  std::set<std::string> take_changed() { return std::exchange(changed_, {}); }

 private:
  AlarmBooks books_;
  std::set<std::string> changed_;
};

}  // namespace signet
