#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/job_summary.hpp"
#include "cli/text_table.hpp"
#include "coordinator/console/fault_figures.hpp"
#include "coordinator/control/answers.hpp"

namespace signet {

/// A line for each figure; "-" for unknown values. Only the brief form needs `fleet`.
std::string status_table(const StatusAnswer& status, const TextLayout& layout = {},
                         const FleetModels& fleet = {});
/// A header, and a line for each agent.
std::string agents_table(std::span<const AgentAnswer> agents, const TextLayout& layout = {},
                         ScoreStyle measure = ScoreStyle::Usual);
/// The same for agents of a state file, which contains their results, but not their votes.
std::string saved_agents_table(std::span<const AgentAnswer> agents, const TextLayout& layout = {},
                               ScoreStyle measure = ScoreStyle::Usual);
/// For a terminal, a line that says which run the figures of these tables describe; otherwise "".
std::string agents_note(const StatusAnswer& status, std::span<const AgentAnswer> agents,
                        const TextLayout& layout);

}  // namespace signet
