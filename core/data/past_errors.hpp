#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/random.hpp"

namespace signet {

/// The true values minus the predictions of one sample.
struct ErrorRow {
  std::optional<std::int64_t> ms;  ///< when a forecast was made, if its log has dates
  std::vector<float> errors;       ///< [main steps, targets]; NaN: unknown
};

/// Errors on samples that were not trained on, by group_key(), the oldest first. A regression that
/// is no forecast of changes has only the group "", and its rows are the quantiles of each target.
using PastErrors = std::map<std::uint32_t, std::vector<ErrorRow>>;

/// Stands for a value of data.group.
constexpr std::uint32_t group_key(std::string_view group) {
  return static_cast<std::uint32_t>(hash_text(group));
}

}  // namespace signet
