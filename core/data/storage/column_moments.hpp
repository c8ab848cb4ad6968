#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// The range, mean and variance of each column of rows that arrive in parts. NaN is a missing
/// value. The sums are taken in the order of the rows, so they do not depend on the processor.
class ColumnMoments {
 public:
  /// The variances are the more precise, the nearer the `centres` are to the columns' means.
  explicit ColumnMoments(std::vector<double> centres);
  explicit ColumnMoments(std::size_t width) : ColumnMoments(std::vector<double>(width)) {}

  /// Both take complete rows.
  void add(std::span<const float> rows);
  void add(std::span<const std::uint8_t> rows);

  std::size_t width() const { return centres_.size(); }
  std::uint64_t count(std::size_t column) const {
    return static_cast<std::uint64_t>(counts_[column]);
  }
  // These need a column with a value.
  double low(std::size_t column) const { return lows_[column]; }
  double high(std::size_t column) const { return highs_[column]; }
  double mean(std::size_t column) const {
    return centres_[column] + sums_[column] / counts_[column];
  }
  double variance(std::size_t column) const;

 private:
  template <typename Value>
  void add_rows(std::span<const Value> rows);

  std::vector<double> centres_, counts_, lows_, highs_;
  std::vector<double> sums_, squares_;  // of the distances from the centres
};

}  // namespace signet
