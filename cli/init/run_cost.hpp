#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/job/job.hpp"

namespace signet {

/// The lines of the report on the bytes of a run for one board, with the headers of TCP/IP. `job`
/// has the sizes of the data, and its network has `parameters`.
std::vector<std::string> run_cost_lines(const Job& job, std::size_t parameters, bool is_metered);

}  // namespace signet
