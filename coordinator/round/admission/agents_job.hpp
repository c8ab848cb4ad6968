#pragma once

#include <string>

#include "core/job/job.hpp"

namespace signet {

/// The text of the job that agents get with an offered model.
std::string text_for_offer(Job job);

/// The text of the job for agents: without keys that only the coordinator needs, and without those
/// that have fields of their own in a Welcome.
std::string text_for_agents(Job job);

}  // namespace signet
