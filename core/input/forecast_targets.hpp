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

/// The targets of the rows that end a forecast's sample.
struct Futures {
  static constexpr std::uint32_t kNone = UINT32_MAX;

  std::vector<SamplePeriod> periods;  ///< of each row
  std::vector<std::uint32_t> places;  ///< of each row in `values`, or kNone
  std::vector<float> values;          ///< [samples, width]
  std::size_t width = 0;

  /// [steps, targets]; empty if the row ends no sample.
  std::span<const float> of(std::size_t row) const {
    if (row >= places.size() || places[row] == kNone) return {};
    return std::span(values).subspan(places[row] * width, width);
  }
};

/// Finds the row that has the targets of each step of a forecast: that many rows later without a
/// gap, or the row of the same series that is nearest to the time ahead. A curve needs its first
/// and last step; a tenth of its steps may be missing, and are interpolated.
class ForecastTargets {
 public:
  explicit ForecastTargets(Reading& reading);

  /// Takes the next row with features.
  void add(const InputRow& row);

  /// `own` has each row's own values of the targets. Of curves with more than about four million
  /// values in all, a random part is kept. Fails with Mismatch, naming `file`, if no row ends a
  /// sample.
  Result<Futures> find(const std::string& file, std::span<const float> own);

 private:
  struct Row {
    std::int64_t ms;  ///< that of the previous row if it has no time
    std::uint32_t series_rows, group;
    bool timed, ends_sample;
  };
  using Stretch = std::span<const std::uint32_t>;

  std::optional<std::uint32_t> row_ahead(Stretch stretch, std::size_t at, std::int64_t step) const;
  std::optional<std::size_t> row_near(Stretch rows, std::int64_t ms, std::int64_t span_ms) const;
  std::uint32_t rows_back(Stretch past, std::int64_t ms) const;
  bool add_values(Stretch stretch, std::size_t at, std::span<const float> own);
  void add_stretch(Stretch stretch, std::span<const float> own);
  Error no_samples(const std::string& file) const;
  std::string ahead_text() const;

  Reading& reading_;
  const SeriesSpec& spec_;
  std::vector<std::int64_t> steps_;
  std::vector<Row> rows_;
  std::map<std::uint32_t, std::vector<std::uint32_t>> series_;  // the rows of each
  Futures futures_;
  std::uint64_t one_in_ = 1;  // of the rows is tried
  std::size_t timed_ = 0, dated_ = 0, lacking_ = 0, interpolated_ = 0;
  std::uint32_t samples_ = 0;
};

}  // namespace signet
