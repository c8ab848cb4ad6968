#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/notes.hpp"

namespace signet {

/// Finds the gaps and repeats in the rows of a log. It needs 40 bytes for each column of each
/// group.
class GapCounter {
 public:
  /// NaN is a missing value. All rows must have the same length.
  void add(std::string_view group, std::span<const float> row);

  /// Sets the usual and the open silences, and the columns that are often empty. `notes.columns`
  /// are the names of a row's values. The `exempt` ones never freeze.
  void describe(const std::vector<std::string>& exempt, DataNotes& notes) const;

 private:
  /// The longest series that have ended, in descending order. The last of them is the usual one.
  struct Longest {
    std::array<std::uint32_t, 3> rows{};
    std::uint32_t usual() const { return rows.back(); }
    void add(std::uint32_t length);
  };

  struct Column {
    ColumnSilence open;
    Longest gaps, repeats;
    std::uint32_t empty = 0;
  };

  struct Group {
    std::uint64_t rows = 0, last_row = 0;  ///< the latter is counted over all groups
    std::vector<Column> columns;
    std::uint64_t usual_gap(std::size_t column) const;
    std::uint64_t unusual_absence(std::size_t column) const;
  };

  void add_silences_to(const std::vector<bool>& can_freeze, DataNotes& notes) const;
  std::vector<std::string> often_empty(const std::vector<std::string>& names) const;

  std::map<std::string, Group, std::less<>> groups_;
  std::uint64_t rows_ = 0;
};

}  // namespace signet
