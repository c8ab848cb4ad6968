#pragma once

#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// Explains why the log at `path` has shown no fault in `sizes`, although its owner seems to have
/// marked one: a period has no rows, or a table is misnamed or rotated. Empty if the log has a
/// fault, if none is marked, or if the job does not gather its classes from periods. It reads only
/// the tables, not the log.
std::vector<std::string> unused_marks(const DataSpec& spec, const std::string& path,
                                      const DataSizes& sizes, const DataFiles& files);

}  // namespace signet
