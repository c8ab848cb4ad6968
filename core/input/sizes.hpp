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

/// Which part of a table is loaded.
struct LoadedPart {
  bool has_all_rows = true;  ///< no row is too old
  bool is_shard = false;
};

/// True if the samples of a table would show its sizes, which saves a pass over it.
bool can_measure_loaded(const DataSpec& spec, LoadedPart part = LoadedPart());

/// Like measure_data(), for such samples. Numbered labels are those of the samples.
Result<DataSizes> measure_loaded(const DataSpec& spec, const std::string& path,
                                 const Dataset& data);

/// `spec` without the model's input shape and number of classes, which a job may leave open. They
/// only decide whether tables and sounds are accepted, and change none of their values.
DataSpec without_sizes(DataSpec spec);

/// True if the reading would have accepted these samples with the sizes of `spec`.
bool has_sizes_of(const Dataset& data, const DataSpec& spec);

/// True if `spec` would give the same samples of a table as `loaded_with` has given.
bool loads_alike(const Dataset& data, const DataSpec& loaded_with, const DataSpec& spec);

}  // namespace signet
