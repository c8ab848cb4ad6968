#pragma once

#include <vector>

#include "agent/label/board_logs.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// `signet-agent label` without a period: prints the periods of each log, with their rows.
ExitCode list_periods(std::vector<BoardLog> logs, const DataFiles& files);

}  // namespace signet
