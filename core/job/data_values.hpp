#pragma once

#include <string>

#include "core/config/key_table.hpp"
#include "core/data/settings/keys.hpp"
#include "core/job/job.hpp"

namespace signet {

/// A row of data_keys() as a key of the job file. It must not be a member of a table.
config::Key<Job> job_key(const DataKey& key);

/// The value of a key in TOML, also if it is not set; "" if it has none.
std::string toml_value(const DataKey& key, const DataSpec& data);

}  // namespace signet
