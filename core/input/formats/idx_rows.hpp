#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/data_storage.hpp"
#include "core/data/feature_rows.hpp"
#include "core/input/load.hpp"

namespace signet {

/// The samples of one shard of an IDX file.
struct IdxRows {
  std::string path;  ///< path that was found
  std::vector<std::size_t> sample_shape;
  std::size_t samples = 0;  ///< of all shards
  FeatureRows rows;
};

/// Reads `path` (or `path`.gz) in pieces. None if its values are floats, which parse_idx() reads.
/// Fails like parse_idx() and sample_shape_for().
Result<std::optional<IdxRows>> read_idx_rows(const std::string& path,
                                             const std::vector<std::size_t>& input,
                                             const DataFiles& files, const DataStorage& storage);

}  // namespace signet
