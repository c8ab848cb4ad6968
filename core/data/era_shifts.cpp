#include "core/data/era_shifts.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace signet {

std::int64_t newest_era_ms(const Eras& eras) {
  std::int64_t ms = std::numeric_limits<std::int64_t>::min();
  for (const auto& [name, column] : eras)
    if (!column.older.empty()) ms = std::max(ms, column.older.back().until_ms);
  return ms;
}

EraShifts::EraShifts(const Eras& eras, const std::vector<std::string>& columns)
    : columns_count_(columns.size()) {
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (const auto found = eras.find(columns[i]); found != eras.end()) moved_[i] = found->second;
}

void EraShifts::apply(std::int64_t ms, std::span<float> inputs) const {
  for (const auto& [place, column] : moved_) {
    const auto era = std::ranges::upper_bound(column.older, ms, {}, &ColumnEras::Era::until_ms);
    if (era == column.older.end()) continue;
    const std::size_t rows = inputs.size() / columns_count_;
    for (float& value : inputs.subspan(place * rows, rows))
      if (std::abs(value) >= column.rest_limit) value += era->shift;
  }
}

}  // namespace signet
