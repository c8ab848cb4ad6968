#pragma once

#include <string>

#include "core/base/data_files.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// Finds the sizes of the data at `path` without keeping their samples. Where each file is a
/// sample, it reads one of each class. Fails like load_dataset(), and with Mismatch if labels or
/// words look like free text, which must not leave a board.
Result<DataSizes> measure_data(const DataSpec& spec, const std::string& path,
                               const DataFiles& files, Part part = Part::Train);

}  // namespace signet
