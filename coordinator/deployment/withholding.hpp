// When `serve` does not offer the useful model of a retraining; docs/runs.md has the rules.
#pragma once

#include <string>

#include "coordinator/deployment/deployments.hpp"

namespace signet {

/// What the model of `run` may have lost, with the remedies; "" if it can be offered. `needs_all`
/// is RoundSpec::offer_needs_all.
std::string reason_to_withhold(const RunAttendance& run, bool needs_all,
                               const Deployments& deployments);

}  // namespace signet
