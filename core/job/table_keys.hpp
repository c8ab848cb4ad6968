#pragma once

#include "core/config/key_table.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Adds the keys of [data] for categories, files without a header, labels in paths, and long
/// tables.
void add_table_keys(config::KeyTable<Job>& keys);

}  // namespace signet
