#pragma once

#include <functional>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/base/result.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Reads all tables of a board as one data set, in the given order.
///
/// Ignores files without enough rows for a sample. `is_written` returns true for files whose last
/// line may be incomplete. rules.age applies to the last change of a file and the times of its
/// rows, rules.samples to the order of the files. `spent` gets the files without any used data.
///
/// Fails like parse_csv(), and with Missing if no samples remain.
Result<Dataset> read_tables(const DataSpec& spec, const std::vector<std::string>& files,
                            const KeepRules& rules,
                            const std::function<bool(const std::string&)>& is_written,
                            const ReadFile& read, std::vector<std::string>& spent);

/// Deletes and logs spent files. Keeps the newest of `files`, and files that are not older than it
/// by rules.age, so that a wrong clock does not delete data.
void delete_spent(const std::vector<std::string>& spent, const std::vector<std::string>& files,
                  const KeepRules& rules);

}  // namespace signet
