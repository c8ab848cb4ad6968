#include "core/input/derived/training_windows.hpp"

#include <bit>
#include <cmath>
#include <utility>

#include "core/base/random.hpp"
#include "core/data/derived/statistics.hpp"

namespace signet {

TrainingWindows::TrainingWindows(std::size_t rows, const std::vector<std::string>& columns)
    : rows_(rows) {
  for (const std::string& column : columns) column_hashes_.push_back(hash_text(column));
}

/// A sum, so that the order of the columns does not matter.
std::uint64_t TrainingWindows::hash_of(std::span<const float> row) const {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < row.size(); ++i)
    if (!std::isnan(row[i])) sum += mix(column_hashes_[i], std::bit_cast<std::uint32_t>(row[i]));
  return sum;
}

std::optional<SamplePeriod> TrainingWindows::add(const SeriesPlace& place,
                                                 std::span<const float> row, std::int32_t label) {
  constexpr std::size_t kLengthsPerSection = 8;  // on average
  Series& series = series_[place.series];
  ++series.rows;
  series.recent = (series.recent << 4U) + hash_of(row);
  // A section begins with each recording, and at rows that are chosen by their values. It is
  // therefore the same after older rows were deleted.
  const std::uint64_t hash = mix(series.recent, rows_);
  if (place.rows <= rows_ || hash % (kLengthsPerSection * rows_) == 0)
    series.section = static_cast<std::uint32_t>(hash >> 32U);

  const auto length = static_cast<std::int64_t>(rows_);
  const bool is_close = std::cmp_less(series.rows - series.chosen_row, training_step(rows_));
  if (!place.ends_sample || (is_close && label == series.chosen_label)) return std::nullopt;
  series.chosen_row = series.rows;
  series.chosen_label = label;
  const std::int64_t last = (std::int64_t{place.series} << 32U) + series.rows;
  return SamplePeriod{.first = last + 1 - length, .last = last, .section = series.section};
}

}  // namespace signet
