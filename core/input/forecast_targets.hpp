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

/// Finds the row that has the targets of each window of a forecast: data.ahead rows later without
/// a gap, or the row of the same series that is nearest to the time ahead.
class ForecastTargets {
 public:
  explicit ForecastTargets(Reading& reading) : reading_(reading), spec_(reading.spec.series) {}

  /// Takes the next row with features.
  void add(const InputRow& row);

  /// `targets` has each row's own values, and gets those ahead; they are NaN for rows that end no
  /// sample. Returns the period of each row that ends one. Fails with Mismatch, naming `file`, if
  /// none does.
  Result<std::vector<SamplePeriod>> shift(const std::string& file, std::vector<float>& targets);

 private:
  struct Row {
    std::int64_t ms;  ///< that of the previous row if it has no time
    std::uint32_t series_rows;
    bool timed, ends_sample;
  };
  using Stretch = std::span<const std::uint32_t>;

  std::optional<std::uint32_t> row_ahead(Stretch stretch, std::size_t at) const;
  std::optional<std::size_t> row_near(Stretch rows, std::int64_t ms, std::int64_t span_ms) const;
  std::uint32_t rows_back(Stretch past, std::int64_t ms) const;
  void shift_stretch(Stretch stretch, std::span<const float> own, std::span<float> ahead);
  std::string ahead_text() const;

  Reading& reading_;
  const SeriesSpec& spec_;
  std::vector<Row> rows_;
  std::map<std::uint32_t, std::vector<std::uint32_t>> series_;  // the rows of each
  std::vector<SamplePeriod> periods_;
  std::size_t timed_ = 0, dated_ = 0, samples_ = 0, lacking_ = 0;
};

}  // namespace signet
