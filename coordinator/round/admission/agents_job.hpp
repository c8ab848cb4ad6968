#pragma once

#include <string>

#include "core/job/job.hpp"

namespace signet {

/// The text of the job that agents get with an offered model.
std::string text_for_offer(Job job);

/// The text of the job for agents: without keys that only the coordinator needs, and without keys
/// that agents with version 0.1.0 do not know. Newer agents receive those in other fields of the
/// messages.
std::string text_for_agents(Job job);

/// A setting of the job that an agent with this Hello::job_version cannot follow; "" if there is
/// none.
std::string setting_unknown_to(std::uint16_t job_version, const Job& job);

}  // namespace signet
