#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/feature_rows.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// The form of the rows of one file.
struct RowLayout {
  std::string file;
  std::vector<std::size_t> shape = {};    ///< of the features of a row; empty if no row is readable
  std::vector<std::string> columns = {};  ///< names of the features; empty if they have none
  std::uint64_t rows_expected = 0;        ///< an estimate; 0: unknown
  /// For errors: the label's column, counted from 1, and "column 2 ('state')". 0 and "" if a path
  /// gives the label.
  std::size_t label_column = 0;
  std::string label_column_text = {};
  bool has_times = false;
  /// The one row has the bytes of the file, for the step of the backbone to decode.
  bool is_photo_file = false;
  bool has_words = false;     ///< rows have a cell for each category
  bool has_readings = false;  ///< with data.resample: a row has only the sensors that reported then
};

/// In the rows that the resampler takes, this value ends the state of a sensor.
inline constexpr float kUnavailable = std::numeric_limits<float>::infinity();

/// See usual_gaps.hpp.
struct DeadColumn {
  std::string name;
  bool is_frozen = false;  ///< it repeats a value, and is not empty
};

/// A line of a table, an entry of an array, or a picture. Views are valid during RowSink::add().
struct InputRow {
  std::uint64_t line = 0;     ///< from 1
  FeatureView features = {};  ///< empty if they are unreadable; NaN is a missing value
  std::span<const float> targets = {};
  std::int32_t label = -1;                          ///< -1: none
  std::optional<std::string_view> label_text = {};  ///< as written, if labels are not numbered yet
  std::optional<WrittenTime> time = {};
  std::string_view time_text = {}, group = {};
  std::optional<Error> problem = {};  ///< why the row is no sample, with file and line
  bool unfinished = false;            ///< the file ends inside this row
  /// With windows: a sample consists of this row and the previous rows of the same series.
  bool ends_sample = true;
  std::uint32_t series = 0;
  std::size_t series_rows = 0;  ///< rows of the series since its last gap, with this one
  std::optional<std::int64_t> series_ms = {};     ///< `time` by the series' SeriesClock
  std::span<const std::string_view> words = {};   ///< the cells of the categories
  std::optional<WrittenTime> forecast_time = {};  ///< of the last step
  std::int64_t step_unit_ms = 1;                  ///< the usual interval, if the steps are rows
  bool is_future = false;                         ///< it has values of data.known, but of no target
  bool is_filled = false;   ///< it stands for a missing row of a regular log, and ends no sample
  bool is_reading = false;  ///< it is unreadable, and would only have been part of a mean
  bool is_marked = false;   ///< a period has given it its label
  // Only if a model is applied:
  bool is_blank = false;     ///< no input has a value, so the row ends no sample
  std::uint64_t digest = 0;  ///< of its group and its inputs, without those from its time
  std::span<const DeadColumn> dead_columns = {};

  bool has_features() const {
    return std::visit([](auto values) { return !values.empty(); }, features);
  }
};

/// Receives rows: begin(), add() for each row and end() for each file, then finish(). An error
/// stops the reading.
class RowSink {
 public:
  virtual ~RowSink() = default;
  virtual Status begin(const RowLayout& layout) = 0;
  /// May change `row`.
  virtual Status add(InputRow& row) = 0;
  /// A step has left out a readable row.
  virtual Status skip(std::uint64_t /*line*/, const std::string& /*why*/) { return {}; }
  /// A pipe has no more data for now, so rows must not be held back.
  virtual Status idle() { return {}; }
  virtual Status end() { return {}; }
  virtual Status finish() { return {}; }
};

}  // namespace signet
