#pragma once

#include <string>

#include "cli/init/time_cells.hpp"

namespace signet {

/// Names the column whose times a job with this TimePattern would misread or overlook, with a
/// remedy; "" if there is none.
std::string doubt_of_times(const InitCommand& command, const TimeCells& table,
                           const std::string& pattern);

}  // namespace signet
