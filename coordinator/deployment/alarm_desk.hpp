#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/wire/model_messages.hpp"

namespace signet {

/// See BoardModel.
struct JobWatch {
  AlarmWatch state = AlarmWatch::None;
  std::uint8_t log = 0;

  bool operator==(const JobWatch&) const = default;
};

/// What the coordinator knows of one board's alarms and marks.
struct AlarmBook {
  SavedAlarmNumbers until = {};
  std::map<std::string, JobWatch> watches = {};  ///< of the jobs that have alarms
  /// A BoardAlarms as bytes, which need a quarter of the memory; empty if there are none. Their
  /// `seen_s` is by the coordinator's clock.
  Bytes packed = {};
  std::vector<Mark> marks = {};   ///< the oldest first
  std::uint64_t marks_until = 0;  ///< see MarkReport

  std::vector<AlarmsOfJob> alarms() const;
  /// True if the board has marks that are later than all of these, as after a restored backup.
  bool lacks_marks() const { return marks_until > (marks.empty() ? 0 : marks.back().number); }
  bool operator==(const AlarmBook&) const = default;
};

/// By the name of the board. A book never changes, so that other threads can read a copy.
using AlarmBooks = std::map<std::string, std::shared_ptr<const AlarmBook>>;

/// The coordinator's side of alarms and marks, as a state machine without I/O or clock: times are
/// seconds since 1970. See core/wire/alarm_messages.hpp.
class AlarmDesk {
 public:
  static constexpr std::int64_t kKeptDays = 30;

  const AlarmBooks& books() const { return books_; }
  /// Empty for a board without alarms and marks.
  const AlarmBook& book(const std::string& board) const;
  /// Adds the numbers of the saved alarms, and the marks that wait.
  void complete(ModelOffers& offers) const;

  // These return true if the board's offers have changed.
  /// Keeps the newest kBoardAlarmsMax alarms of kKeptDays.
  bool receive(const std::string& board, BoardAlarms news, std::int64_t now);
  bool report(const std::string& board, const ModelReport& report);

  /// The board's book with a further mark, for put(). It gets its number, and a withdrawal removes
  /// what it withdraws. Beyond kKeptMarksMax, the oldest one is left to the board. Fails with
  /// Missing if there is nothing to withdraw, and with Full if all marks wait.
  Result<AlarmBook> with_mark(const std::string& board, Mark mark, std::int64_t now) const;
  void put(const std::string& board, AlarmBook book);
  void rename(const std::string& from, const std::string& to);
  /// Drops all that the board has reported. Its marks wait again, because a board is also revoked
  /// to let a new card join under its name.
  void forget(const std::string& board);

  /// The boards whose books have changed or gone since the last call.
  std::set<std::string> take_changed() { return std::exchange(changed_, {}); }

 private:
  AlarmBooks books_;
  std::set<std::string> changed_;
};

/// The file of a book: the length of a ModelOffers in four bytes, that message with the board's
/// name and its marks, and a BoardAlarms.
Bytes encode_book(const std::string& board, const AlarmBook& book);
/// Fails with Malformed.
Result<std::pair<std::string, AlarmBook>> decode_book(ByteView file);

}  // namespace signet
