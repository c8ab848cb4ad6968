#pragma once

#include <string>
#include <vector>

#include "core/config/key_table.hpp"
#include "core/data/settings/keys.hpp"
#include "core/job/job.hpp"

namespace signet {

/// A row of data_keys() as a key of the job file. It must not be a member of a table.
config::Key<Job> job_key(const DataKey& key);

/// The value of a key in TOML, also if it is not set; "" if it has none.
std::string toml_value(const DataKey& key, const DataSpec& data);

/// The items of data.features as TOML, such as "celsius" and { log = "bytes" }.
std::vector<std::string> toml_features(const std::vector<std::string>& columns,
                                       const std::vector<std::string>& logarithms);

}  // namespace signet
