#pragma once

#include <string_view>

#include "core/config/key_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Adds the keys for DataSpec that are in a table of the job file: "data" or "model".
void add_data_keys(config::KeyTable<Job>& keys, std::string_view table);

}  // namespace signet
