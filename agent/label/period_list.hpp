#pragma once

#include <vector>

#include "agent/label/board_logs.hpp"
#include "agent/label/unanswered_alarms.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// `signet-agent label` without a period: prints the periods of each log with their rows, and its
/// unanswered alarms.
ExitCode list_periods(std::vector<BoardLog> logs, const AlarmListing& listing,
                      const DataFiles& files);

}  // namespace signet
