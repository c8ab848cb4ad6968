#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/usual_gaps.hpp"

namespace signet {

/// Finds the usual gaps in the rows of a log. It needs 16 bytes for each column of each group.
class GapCounter {
 public:
  /// NaN is a missing value. All rows must have the same length.
  void add(std::string_view group, std::span<const float> row);

  /// `columns` are the names of a row's values.
  UsualGaps usual_gaps(const std::vector<std::string>& columns) const;

 private:
  /// A gap is usual once this number of gaps, each at least as long, have ended.
  static constexpr std::size_t kRecurrences = 3;

  struct Column {
    std::uint32_t open = 0;                           ///< the rows since the last value
    std::array<std::uint32_t, kRecurrences> ended{};  ///< the longest gaps, in descending order
  };
  struct Group {
    std::uint64_t rows = 0;
    std::vector<Column> columns;

    ColumnGaps usual_gaps(const std::vector<std::string>& names) const;
  };

  std::map<std::string, Group, std::less<>> groups_;
};

}  // namespace signet
