#include "agent/label/contrast.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <optional>
#include <utility>

#include "core/base/median.hpp"

namespace signet {
namespace {

/// The distribution of a column in normal rows.
class NormalValues {
 public:
  explicit NormalValues(std::vector<float> values) : sorted_(std::move(values)) {
    std::ranges::sort(sorted_);
    const auto count = static_cast<double>(sorted_.size());
    for (const float value : sorted_) mean_ += double{value} / count;
    double variance = 0;
    for (const float value : sorted_) variance += std::pow(double{value} - mean_, 2) / count;
    deviation_ = std::sqrt(variance);
  }

  float low() const { return sorted_[rare_count()]; }
  float high() const { return sorted_[sorted_.size() - 1 - rare_count()]; }
  double deviations_to(float value) const {
    return std::abs(double{value} - mean_) / std::max(deviation_, 1e-30);
  }

  bool is_unusual(float value) const {
    const auto reach = static_cast<float>(deviation_ / 10);
    const auto near = std::ranges::upper_bound(sorted_, value + reach) -
                      std::ranges::lower_bound(sorted_, value - reach);
    return value < low() || value > high() || std::cmp_less_equal(near, rare_count());
  }

  double unusual_share() const {
    const auto count = std::ranges::count_if(sorted_, [this](float v) { return is_unusual(v); });
    return static_cast<double>(count) / static_cast<double>(sorted_.size());
  }

 private:
  std::size_t rare_count() const { return sorted_.size() / 200; }

  std::vector<float> sorted_;
  double mean_ = 0, deviation_ = 0;
};

std::optional<Contrast> contrast_of(std::size_t column, std::vector<float> period,
                                    std::vector<float> normal_values) {
  // Generous ends leave many normal rows in a period.
  constexpr double kExtraShare = 0.1;
  constexpr std::size_t kUnusualMin = 3;
  const std::size_t count = period.size();
  if (count == 0 || normal_values.empty()) return std::nullopt;
  const bool is_counter =
      std::ranges::is_sorted(normal_values) && normal_values.front() < normal_values.back();
  if (is_counter) return std::nullopt;
  const NormalValues normal(std::move(normal_values));
  std::erase_if(period, [&](float value) { return !normal.is_unusual(value); });
  const double share = static_cast<double>(period.size()) / static_cast<double>(count);
  if (period.size() < std::min(count, kUnusualMin) || share < normal.unusual_share() + kExtraShare)
    return std::nullopt;
  const float median = median_of(std::move(period), Middle::Lower);
  return Contrast{column, median, normal.low(), normal.high(), share, normal.deviations_to(median)};
}

}  // namespace

void RowSample::add(std::span<const float> row) {
  constexpr std::size_t kRowsMax = 4096;
  if (seen_++ % stride_ != 0) return;
  rows_.emplace_back(row.begin(), row.end());
  if (rows_.size() < kRowsMax) return;
  for (std::size_t i = 1; 2 * i < kRowsMax; ++i) rows_[i] = std::move(rows_[2 * i]);
  rows_.resize(kRowsMax / 2);
  stride_ *= 2;
}

std::vector<float> RowSample::column(std::size_t index) const {
  std::vector<float> values;
  for (const std::vector<float>& row : rows_)
    if (index < row.size() && std::isfinite(row[index])) values.push_back(row[index]);
  return values;
}

std::vector<Contrast> contrasts_of(const RowSample& period, const RowSample& normal) {
  std::vector<Contrast> found;
  for (std::size_t column = 0; column < period.width(); ++column)
    if (const auto one = contrast_of(column, period.column(column), normal.column(column)))
      found.push_back(*one);
  std::ranges::stable_sort(found, std::greater(),
                           [](const Contrast& one) { return one.share * one.deviations; });
  return found;
}

}  // namespace signet
