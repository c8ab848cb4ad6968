#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/input/derived/deriver.hpp"

namespace signet {

/// Chooses the windows whose statistics are trained on, because each needs its own memory. A window
/// is skipped if it has the label of the last chosen one, and is closer to it than training_step().
class TrainingWindows {
 public:
  TrainingWindows(std::size_t rows, const std::vector<std::string>& columns);

  /// Takes each row. Returns the period of the window that ends with it, if that is chosen.
  std::optional<SamplePeriod> add(const SeriesPlace& place, std::span<const float> row,
                                  std::int32_t label);

 private:
  struct Series {
    std::int64_t rows = 0, chosen_row = 0;
    std::int32_t chosen_label = 0;
    std::uint64_t recent = 0;  ///< depends on the last 16 rows; single rows of switches repeat
    std::uint32_t section = 0;
  };

  std::uint64_t hash_of(std::span<const float> row) const;

  std::size_t rows_;
  std::vector<std::uint64_t> column_hashes_;
  std::map<std::uint32_t, Series> series_;
};

}  // namespace signet
