#pragma once

#include <string>

#include "core/base/data_files.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/reading.hpp"

namespace signet {

class Dataset;

/// Finds the sizes of the data at `path` without keeping their samples. Where each file is a
/// sample, it reads one of each class. Fails like load_dataset(), and with Mismatch if labels or
/// words look like free text, which must not leave a board.
Result<DataSizes> measure_data(const DataSpec& spec, const std::string& path,
                               const DataFiles& files, Part part = Part::Train,
                               ReadOptions options = ReadOptions());

/// The same for loaded tables without words to gather. Numbered labels are those of the samples.
Result<DataSizes> measure_loaded(const DataSpec& spec, const std::string& path,
                                 const Dataset& data);

}  // namespace signet
