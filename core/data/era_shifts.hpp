#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

namespace signet {

/// The older eras (eras.hpp) of one column, the oldest first.
struct ColumnEras {
  struct Era {
    std::int64_t until_ms = 0;  ///< excluded; in times like those of SampleOrigins::ms
    float shift = 0;            ///< brings its values to the level of the newest era

    bool operator==(const Era&) const = default;
  };

  float rest_limit = 0;  ///< smaller values are those of a machine at rest, and stay
  std::vector<Era> older = {};

  bool operator==(const ColumnEras&) const = default;
};

/// By the names of the columns that have more than one era.
using Eras = std::map<std::string, ColumnEras>;

/// The time from which all columns are in their newest era.
std::int64_t newest_era_ms(const Eras& eras);

/// Moves samples to the level of the newest era.
class EraShifts {
 public:
  /// `columns` are the names of a row's values.
  EraShifts(const Eras& eras, const std::vector<std::string>& columns);

  bool empty() const { return moved_.empty(); }

  /// `inputs` is one row, or a window with one series for each column.
  void apply(std::int64_t ms, std::span<float> inputs) const;

 private:
  std::size_t columns_count_;
  std::map<std::size_t, ColumnEras> moved_;
};

}  // namespace signet
