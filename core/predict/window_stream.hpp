#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/input/features/series.hpp"
#include "core/input/formats/csv.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// Position of the last row of a sample.
struct WindowEnd {
  std::size_t line = 0;  ///< in the table, from 1
  std::string group;     ///< its value in the column of groups
};

/// Makes the samples of a model with windows from rows that arrive in pieces. A sample is complete
/// when its last row has arrived. Like into_windows(), except that the usual time between rows is
/// estimated from the rows so far.
///
/// Memory: the rows of one window per group.
class WindowStream {
 public:
  explicit WindowStream(const ModelCard& card) : card_(card) {}

  /// `features` is [samples, inputs] in raw units.
  struct Samples {
    std::vector<float> features;
    std::vector<WindowEnd> ends;
  };
  /// `lines_before` is added to the line numbers.
  Samples add(const CsvRows& rows, const SeriesReader& series, std::size_t lines_before);
  /// Adds an unreadable row, which has no values. Ignored if rows have groups, because its group is
  /// unknown.
  Samples add_gap(std::size_t line);

 private:
  struct Series {
    std::vector<float> rows;    ///< ring buffer with the rows of the last window
    std::vector<float> passed;  ///< time before each of them
    std::size_t count = 0;      ///< number of rows since the beginning of the series
  };

  std::size_t length() const { return card_.data.series.rows; }
  void take(const float* row, const RowPlace& place, float longest_s, WindowEnd end,
            Samples& samples);
  void restart(Series& series, float longest_s) const;

  const ModelCard& card_;
  std::unordered_map<std::uint32_t, Series> series_;
};

}  // namespace signet
