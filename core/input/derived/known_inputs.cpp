#include "core/input/derived/known_inputs.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>

namespace signet {

KnownInputs::KnownInputs(const DataSpec& spec, const std::vector<std::string>& columns)
    : near_ms_((spec.series.row_interval_ms - 1) / 2) {
  if (spec.series.known_columns.empty()) return;
  const std::vector<ChangeInput> all = change_inputs(spec, columns);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::size_t column = all[i].column;
    if (all[i].is_last() && is_known_column(spec, columns[column]))
      columns_.push_back({columns[column], column, i});
    if (all[i].ms_ahead == 0) continue;
    const auto known = std::ranges::find(columns_, column, &Column::in_row);
    inputs_.push_back({i, static_cast<std::size_t>(known - columns_.begin()), all[i].ms_ahead});
  }
}

void KnownInputs::add_row(const SeriesPlace& place, std::span<const float> row) {
  if (!place.ms || columns_.empty()) return;
  std::vector<Values>& values = series_.try_emplace(place.series, columns_.size()).first->second;
  for (std::size_t i = 0; i < columns_.size(); ++i)
    if (const float value = row[columns_[i].in_row]; !std::isnan(value))
      values[i][*place.ms] = value;
}

float KnownInputs::nearest(const Values& values, std::int64_t ms) const {
  auto at = values.lower_bound(ms);
  if (at != values.begin() && (at == values.end() || ms - std::prev(at)->first < at->first - ms))
    --at;
  return at != values.end() && std::abs(at->first - ms) <= near_ms_ ? at->second : NAN;
}

std::size_t KnownInputs::fill(std::uint32_t series, std::optional<std::int64_t> ms,
                              std::span<float> sample, const Other& other) const {
  const auto rows = series_.find(series);
  if (!ms || rows == series_.end()) return 0;
  std::size_t found = 0;
  for (const Input& input : inputs_) {
    const Column& column = columns_[input.column];
    const auto value_at = [&](std::int64_t ahead_ms) {
      const float value = other ? other(column.name, ahead_ms) : NAN;
      return std::isnan(value) ? nearest(rows->second[input.column], *ms + ahead_ms) : value;
    };
    float& last = sample[column.last_input];
    if (std::isnan(last)) last = value_at(0);
    const float change = value_at(input.ahead_ms) - last;
    sample[input.place] = std::isfinite(change) ? change : NAN;
    found += std::isfinite(change) ? 1 : 0;
  }
  return found;
}

void KnownInputs::forget_before(std::uint32_t series, std::int64_t ms) {
  const auto rows = series_.find(series);
  if (rows == series_.end()) return;
  for (Values& values : rows->second)
    values.erase(values.begin(), values.lower_bound(ms - near_ms_));
}

}  // namespace signet
