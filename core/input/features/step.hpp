#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/input/reading.hpp"

namespace signet {

/// A step between the formats and the samples. It is defined in one file of this folder, and listed
/// in step.cpp.
struct FeatureStep {
  std::string_view name;
  /// Creates the step, which passes its rows to `next`; null if the settings do not need it.
  std::unique_ptr<RowSink> (*make)(Reading& reading, RowSink& next);
};

/// In the order in which rows pass them.
std::span<const FeatureStep> feature_steps();

/// Base of the steps: passes everything on.
class RowFilter : public RowSink {
 public:
  RowFilter(Reading& reading, RowSink& next) : reading_(reading), next_(next) {}
  Status begin(const RowLayout& layout) override { return next_.begin(layout); }
  Status add(InputRow& row) override { return next_.add(row); }
  Status skip(std::uint64_t line, const std::string& why) override { return next_.skip(line, why); }
  Status idle() override { return next_.idle(); }
  Status end() override { return next_.end(); }
  Status finish() override { return next_.finish(); }

 protected:
  Reading& reading() const { return reading_; }
  const DataSpec& spec() const { return reading_.spec; }

 private:
  Reading& reading_;
  RowSink& next_;
};

/// A copy of a row of floats, for steps that look ahead. Its label must be numbered.
class HeldRow {
 public:
  explicit HeldRow(const InputRow& row);
  /// The row, with views of this object.
  InputRow row() const;

 private:
  InputRow row_;
  std::vector<float> values_;  // features, then targets
  std::string group_;
};

/// Appends the features of a row as floats.
void append_floats(const FeatureView& features, std::vector<float>& values);

/// Appends the values for time_feature_names(); NaN for those that `time` does not give.
void append_time_features(const SeriesSpec& series, const std::optional<WrittenTime>& time,
                          std::vector<float>& values);

/// True if a file has its rows in reverse order, given the steps of its time in each direction.
inline bool has_newest_row_first(std::size_t forwards, std::size_t backwards) {
  return backwards > 4 * forwards;
}

/// Rows that are out of order.
struct Disorder {
  std::size_t rows = 0;
  FilePlace first;

  void add(const Reading& reading, const std::string& file, std::uint64_t line) {
    if (rows++ == 0) first = reading.origin_of({file, line});
  }
  std::string warning(const std::string& effect) const;
};

/// Shape of one row: spec.input without the rows of a window. Empty if that is empty, or
/// the number of derived inputs.
std::vector<std::size_t> row_shape(const DataSpec& spec);

}  // namespace signet
