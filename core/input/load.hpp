#pragma once

#include <string>

#include "core/data/dataset.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// Loads one part of the data at `path`, a file, folder or pattern, with labels or targets.
/// `storage` selects the samples, and memory or a file.
///
/// Rows without an answer are skipped and counted in the notes. So are unreadable rows, up to the
/// share spec.unreadable_max of all files together. Outliers are only replaced in Part::Train.
///
/// Fails like find_sources() and read_rows(), and with Mismatch if there is no sample.
Result<Dataset> load_dataset(const DataSpec& spec, const std::string& path, Part part,
                             const DataFiles& files, const DataStorage& storage = {});

/// The same for files that the caller has chosen; there must be at least one.
Result<Dataset> load_dataset(Reading& reading, Sources sources, Part part,
                             const DataStorage& storage);

}  // namespace signet
