// A model learns a board's data only through that board's votes. A board has therefore *taken part*
// in a run only if it has voted in enough of the rounds; otherwise it has an *absence*, which gives
// the reason. Withholding, health and messages all ask here.
#pragma once

#include <cstdint>
#include <string>

#include "core/wire/reasons.hpp"

namespace signet {

class AwaitedBoards;
class RoundMachine;
class Member;

/// Why a board has not taken part in a run. These numbers are saved.
enum class Absence : std::uint8_t {
  None = 0,
  Off = 1,  ///< for all of the run, or for much of it
  Paused = 2,
  TooSlow = 3,
  NoTrainer = 4,
  UnfitData = 5,
  ShrunkenLog = 6,
};

struct Attendance {
  Absence absence = Absence::None;
  /// The board's own reason. For TooSlow, the settings with which a run would wait for the board.
  std::string detail = {};
  Hindrance hindrance = {};  ///< of the board's own reason

  bool took_part() const { return absence == Absence::None; }
  bool operator==(const Attendance&) const = default;
};

/// A board has taken part if its log has not shrunk to a tenth, and if it has voted in more than
/// half of the rounds and in their last tenth, which has at least ten rounds. In a run that has not
/// begun, being ready is enough. The votes are saved with the run, but the reason of an absence
/// comes from what this process has seen.
Attendance attendance_of(const RoundMachine& machine, const std::string& board);

/// The same for a board that has not become ready.
Attendance attendance_of(const AwaitedBoards& awaited, const std::string& board);

/// True if there are samples, but under a tenth of the `usual` ones. Those that the board has left
/// out because of alarms still count.
bool is_shrunken(std::uint64_t samples, std::uint32_t left_out_percent, std::uint64_t usual);
/// The same for a board's AwaitedBoards::usual_samples().
bool has_shrunken_log(const Member& member, const AwaitedBoards& awaited);

/// Such as "paused" or "no trainer".
const char* absence_text(Absence absence);

}  // namespace signet
