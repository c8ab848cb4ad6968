#pragma once

#include <cstdint>

#include "cli/asking.hpp"

namespace signet {

/// Waits until run `number` of `serve` has ended, also across a restart of the coordinator, and
/// then up to a minute for the connected boards to consider its model. Prints the result. Returns
/// Done for a good run, and else TrainingFailed, RunStopped, RunUseless, State or Network.
ExitCode wait_for_run(const Asked& asked, std::uint64_t number);

}  // namespace signet
