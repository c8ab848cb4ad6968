#pragma once

#include <span>
#include <string_view>

#include "coordinator/control/answer.hpp"

namespace signet {

/// Like answer_agents(), without an open run: the `heard` agents, which are connected or have
/// failed, the other ones of the `fleet`, and those of the last run with their results. Both lists
/// must be sorted by name.
AgentsAnswer answer_waiting_agents(std::span<const AgentAnswer> heard,
                                   std::span<const AgentAnswer> last_run, const Enrolment* fleet,
                                   std::string_view after);

}  // namespace signet
