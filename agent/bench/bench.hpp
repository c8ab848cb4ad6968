#pragma once

#include "agent/config/options.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// `signet-agent bench`: measures and prints the duration of each part of a round on this board.
/// Skips ten million parameters if they would need more than a quarter of the available memory.
/// Exit code Configuration: the file for the results cannot be written.
ExitCode run_bench(const BenchOptions& options);

}  // namespace signet
