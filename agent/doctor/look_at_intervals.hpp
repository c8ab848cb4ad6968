#pragma once

#include "agent/config/config.hpp"
#include "agent/doctor/finding.hpp"

namespace signet {

/// Reads the data as each model in use does, if it makes rows for intervals. Adds a finding with
/// the remarks of that reading, such as the shares of held and dropped rows.
void look_at_intervals(const AgentConfig& config, const std::string& state_folder,
                       Findings& findings);

}  // namespace signet
