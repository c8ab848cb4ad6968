#pragma once

#include <span>
#include <string>
#include <vector>

#include "coordinator/control/answers.hpp"

namespace signet {

using TableRow = std::vector<std::string>;
/// Aligns the cells of rows of equal length. There must be at least one row.
std::string laid_out(const std::vector<TableRow>& rows);

/// A line for each figure; "-" for unknown values.
std::string status_table(const StatusAnswer& status);
/// A header, and a line for each agent.
std::string agents_table(std::span<const AgentAnswer> agents);
/// The same for agents of a state file, which contains their results, but not their votes.
std::string saved_agents_table(std::span<const AgentAnswer> agents);

/// Such as "room needs attention: last good run 5 h ago (run 7); missing: 'shed'".
std::string health_line(const JobHealth& job);
/// A line for each problem that has a remedy.
std::vector<std::string> remedy_lines(const JobHealth& job);

}  // namespace signet
