#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>

#include "core/base/result.hpp"
#include "core/data/feature_rows.hpp"

namespace signet {

/// Selects the samples that a machine keeps, and whether they are in memory or in a file.
struct DataStorage {
  std::size_t shard = 0, shards = 1;  ///< samples i with i mod shards == shard
  /// Limit of the features in memory, in bytes. Larger data go to the file that open_file creates.
  std::uint64_t memory_max = std::numeric_limits<std::uint64_t>::max();
  std::function<Result<std::shared_ptr<ValueFile>>()> open_file = {};

  /// For values that are collected beside the features.
  DataStorage quarter() const { return {.memory_max = memory_max / 4, .open_file = open_file}; }
};

}  // namespace signet
