// In a job with levels, all boards divide by one scale. A board that logs a column in another unit
// then keeps all boards from sharing the faults of that column, although the result looks perfect.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "core/job/job.hpp"

namespace signet {

struct NamedSummary {
  const std::string& name;
  const DataSummary& data;
};

/// A warning for each board that has a column whose mean and deviation are both five times those of
/// all other boards. A larger machine looks the same, so the job needs no attention for that.
std::vector<std::string> unit_warnings(std::span<const NamedSummary> boards);

/// The same for the boards of a run, if its job has levels. Boards with odd data are left out,
/// because they are reported already.
std::vector<std::string> unit_warnings(const Job& job, const Roster& roster);

}  // namespace signet
