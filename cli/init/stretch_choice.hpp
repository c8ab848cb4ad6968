#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/init/trial_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// data.stretch for the logs at `paths`: the length for the median board, or less if a frequent
/// class needs that. 0 if most of them are too short for stretches. Fails like load_dataset().
Result<std::int64_t> choose_stretch(const std::vector<std::string>& paths, const Job& job,
                                    TrialTable& table);

}  // namespace signet
