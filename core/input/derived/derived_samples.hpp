#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/input/derived/deriver.hpp"
#include "core/input/forecast_targets.hpp"

namespace signet {

/// All rows of some files, after the treatment of outliers, which would spread to many inputs.
struct LoadedRows {
  const Dataset& rows;            ///< in the order of the files
  std::span<SeriesPlace> places;  ///< the windows that the training skips lose `ends_sample`
  const Futures& futures;         ///< of a forecast
  std::string file;               ///< for errors
  bool for_training = false;
};

struct DerivedSamples {
  Dataset data;
  std::vector<std::size_t> last_rows;  ///< of each sample
};

/// The samples of data.derive. Fails like Deriver::create() and like the storage.
Result<DerivedSamples> derive_samples(const DataSpec& spec, const LoadedRows& loaded,
                                      const DataStorage& storage);

}  // namespace signet
