#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/wire/model_messages.hpp"

namespace signet {

/// The coordinator's list of one board's marks, as a state machine without I/O or clock: `now` is
/// in seconds since 1970.
///
/// The board's reports show whether it has the same marks in force. If not, it sends its list back.
/// That replaces this one, and the marks that only this one has wait for the board again.
struct MarkBook {
  std::vector<Mark> marks = {};  ///< the oldest first
  std::uint64_t until = 0;       ///< see MarkReport
  bool is_unsure = false;        ///< the board may have other marks, as after a restored backup
  std::optional<LogTime> newest_row = {};  ///< see MarkReport; it is not saved
  std::vector<Mark> returned = {};         ///< the parts of the board's list so far; not saved

  /// The marks that count for kBoardMarksMax: all but withdrawals.
  std::size_t count() const;
  /// True if the newest mark with its start says the same, whatever the board has made of it.
  bool has(Mark mark) const;
  /// Adds the marks that wait, or else asks for those of the board if that is needed.
  void complete(ModelOffers& offers) const;

  /// Gives the mark its number. A withdrawal removes what it withdraws. Fails with Missing if there
  /// is nothing to withdraw, and with Full. `board` is for the messages.
  Status add(Mark mark, const std::string& board, std::int64_t now);
  void take_report(const MarkReport& report);
  void take_part(const BoardMarks& part, std::int64_t now);
  /// Adds the marks of another list that this one neither has nor corrects.
  void adopt(std::vector<Mark> others, std::int64_t now);
  /// All marks wait for the next card with the board's name. Those without an end get one, so that
  /// they cover no later rows: `end` if it fits, or else `present`, which has an offset.
  void hand_on(std::optional<LogTime> end, const LogTime& present);

  bool operator==(const MarkBook&) const = default;

 private:
  bool has_waiting() const { return !marks.empty() && marks.back().number > until; }
  std::uint64_t last_number() const;
  void append(Mark mark, std::int64_t now);
};

/// Removes each mark that a later one replaces, for which `counts` is true.
void drop_replaced(std::vector<Mark>& marks, bool (*counts)(const Mark&));

}  // namespace signet
