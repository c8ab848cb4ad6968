#pragma once

#include "agent/config/config.hpp"
#include "agent/doctor/finding.hpp"
#include "agent/label/board_logs.hpp"

namespace signet {

/// Adds a finding for each log that has a table of periods, with the rows of each period.
void look_at_periods(const AgentConfig& config, const std::vector<BoardLog>& logs,
                     Findings& findings);

}  // namespace signet
