#pragma once

#include <span>
#include <string>

#include "coordinator/control/run_list.hpp"

namespace signet {

/// A header, and a line for each run.
std::string runs_table(std::span<const RunResult> runs);
/// A column for each run, with its results by board and class, and the keys in which the jobs
/// differ.
std::string comparison_table(std::span<const RunResult> runs);

}  // namespace signet
