// The texts of `signet alarms` and `signet label BOARD`.
#pragma once

#include <span>
#include <string>

#include "cli/asking.hpp"
#include "coordinator/control/alarm_answers.hpp"

namespace signet {

/// A command that begins with "signet", as it must be typed to reach the same coordinator.
std::string as_typed(const std::string& command, const Asked& asked);

/// Has the commands for all alarms of a single board, and otherwise for each board's newest one.
std::string alarms_table(std::span<const BoardAlarmsAnswer> boards, const AlarmsQuestion& question,
                         const Asked& asked);

std::string marks_table(const std::string& board, const MarksAnswer& answer, const Asked& asked);

}  // namespace signet
