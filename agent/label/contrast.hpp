#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// Evenly spaced rows out of any number: all of the first 4096, and at least half as many later.
class RowSample {
 public:
  /// All rows must have the same width.
  void add(std::span<const float> row);
  /// In the order of the rows, without missing values.
  std::vector<float> column(std::size_t index) const;
  std::size_t width() const { return rows_.empty() ? 0 : rows_[0].size(); }

 private:
  std::vector<std::vector<float>> rows_;
  std::uint64_t seen_ = 0, stride_ = 1;
};

/// A column whose values in a period are unlike its normal ones.
struct Contrast {
  std::size_t column = 0;
  float median = 0;         ///< of the period's unusual values
  float low = 0, high = 0;  ///< enclose 99 % of the normal values
  double share = 0;         ///< of the period's values that are unusual
  double deviations = 0;    ///< from the normal mean to that median
};

/// The columns that differ, the most different one first. A value is unusual if hardly any normal
/// one lies near it, which also finds values between those of a resting and a running machine. A
/// column differs if clearly more of its values are unusual in the period than in normal rows.
/// Counters never differ.
std::vector<Contrast> contrasts_of(const RowSample& period, const RowSample& normal);

}  // namespace signet
