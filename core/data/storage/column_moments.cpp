#include "core/data/storage/column_moments.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace signet {
namespace column_moments_detail {

/// Has no branch, and separate arrays, so that compilers take several columns at once.
template <typename Value>
void add_row(const Value* __restrict row, std::size_t width, const double* __restrict centres,
             double* __restrict counts, double* __restrict lows, double* __restrict highs,
             double* __restrict sums, double* __restrict squares) {
  for (std::size_t i = 0; i < width; ++i) {
    const auto value = static_cast<double>(row[i]);
    const double distance = value - centres[i], added = std::isnan(value) ? 0 : distance;
    counts[i] += std::isnan(value) ? 0.0 : 1.0;
    lows[i] = std::min(double{lows[i]}, value);  // A NaN changes neither.
    highs[i] = std::max(double{highs[i]}, value);
    sums[i] += added;
    squares[i] += added * added;
  }
}

}  // namespace column_moments_detail

ColumnMoments::ColumnMoments(std::vector<double> centres)
    : centres_(std::move(centres)),
      counts_(width()),
      lows_(width(), HUGE_VAL),
      highs_(width(), -HUGE_VAL),
      sums_(width()),
      squares_(width()) {}

template <typename Value>
void ColumnMoments::add_rows(std::span<const Value> rows) {
  for (std::size_t first = 0; first < rows.size(); first += width())
    column_moments_detail::add_row(&rows[first], width(), centres_.data(), counts_.data(),
                                   lows_.data(), highs_.data(), sums_.data(), squares_.data());
}

void ColumnMoments::add(std::span<const float> rows) {
  add_rows(rows);
}

void ColumnMoments::add(std::span<const std::uint8_t> rows) {
  add_rows(rows);
}

double ColumnMoments::variance(std::size_t column) const {
  const double count = counts_[column], sum = sums_[column];
  return std::max(0.0, (squares_[column] - sum * sum / count) / count);
}

}  // namespace signet
