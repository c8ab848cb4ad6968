#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/input/reading.hpp"

namespace signet {

/// Finds the row that has the targets of each step of a forecast: that many rows later without a
/// gap, or the row of the same series that is nearest to the time ahead. A curve needs its first
/// and last step; a tenth of its steps may be missing, and are interpolated.
class ForecastTargets {
 public:
  explicit ForecastTargets(Reading& reading);

  /// Takes the next row with features.
  void add(const InputRow& row);

  /// Ends the rows. `own` has each row's own values of the targets. Of curves with more than about
  /// four million values in all, a random part is kept. Returns the rows for each one that is kept.
  std::size_t start(std::vector<float> own);
  /// Goes to the next row of a series. If it ends a sample, returns its period, and sets values().
  std::optional<SamplePeriod> next(std::uint32_t number);
  /// [steps, targets]
  std::span<const float> values() const { return values_; }
  /// Adds the notes. Fails with Mismatch, naming `file`, if no row has ended a sample.
  Status finish(const std::string& file);

 private:
  /// Rows of one series whose times do not go back.
  using Stretch = std::span<const std::uint32_t>;
  struct Series {
    std::uint32_t group = 0;
    std::vector<std::uint32_t> rows;
    std::size_t at = 0, first = 0, end = 0;  ///< in `rows`: the next one, and its stretch
  };

  std::optional<std::uint32_t> row_ahead(Stretch stretch, std::size_t at, std::int64_t step) const;
  std::optional<std::size_t> row_near(Stretch rows, std::int64_t ms, std::int64_t span_ms,
                                      std::int64_t guess) const;
  std::int64_t usual_rows(std::int64_t span_ms) const;
  std::uint32_t rows_back(Stretch past, std::int64_t ms) const;
  bool find_values(Stretch stretch, std::size_t at);
  std::optional<SamplePeriod> sample_at(Stretch stretch, std::size_t at, std::uint32_t group);
  Error no_samples(const std::string& file) const;
  std::string ahead_text() const;

  Reading& reading_;
  const SeriesSpec& spec_;
  std::vector<std::int64_t> steps_;
  PackedNumbers ms_, series_rows_;  // a row without a time has that of the previous one
  std::vector<bool> is_timed_, ends_sample_;
  std::map<std::uint32_t, Series> series_;
  std::vector<float> own_, values_;
  std::uint64_t one_in_ = 1;  // of the rows is tried
  std::size_t timed_ = 0, dated_ = 0, lacking_ = 0, interpolated_ = 0;
  std::uint32_t samples_ = 0;
};

}  // namespace signet
