#pragma once

#include "core/config/key_info.hpp"
#include "core/config/problems.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Reports contradictions between keys, at the line of the first one that the file contains
/// (`given`). Ignores keys that already have errors in `problems`.
void check_job(const Job& job, const config::Given& given, config::Problems& problems);

/// Reports data keys that the format does not support, unless there is an error about them already.
void check_keys_of_format(const DataSpec& data, const config::Given& given,
                          config::Problems& problems);

}  // namespace signet
