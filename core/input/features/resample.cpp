// data.resample: gives a log one row for each data.row_interval. A log that has them passes
// through.

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/input/features/step.hpp"
#include "core/input/resampling/interval_means.hpp"
#include "core/input/resampling/log_pace.hpp"
#include "core/input/series_clock.hpp"

namespace signet {

namespace {

class ResampleStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    if (layout.shape.empty()) return RowFilter::begin(layout);
    const std::string before = std::exchange(logger_, reading().logger());
    if (before != logger_ || layout.columns != columns_ || layout.has_readings != has_readings_)
      if (auto ended = end_log(); !ended) return ended;
    columns_ = layout.columns;
    has_readings_ = layout.has_readings;
    of_time_ = places_of(time_feature_names(series_));
    of_targets_ = places_of(spec().target_columns);
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (row.problem || !row.time || !SeriesClock::is_dated(*row.time)) return add_timeless(row);
    Series& series = series_of(row.group);
    const std::int64_t ms = row.time->latest_utc_ms(0);
    series.pace.add(ms - std::exchange(series.last_ms, ms).value_or(ms));
    // No window is complete before its third row.
    if (!has_readings_ && !series.pace.is_known() && series.first_rows.size() < kWaitingMax) {
      series.first_rows.emplace_back(row);
      return {};
    }
    const Status released = release(series);
    return released ? take(series, row) : released;
  }

  Status finish() override {
    const Status ended = end_log();
    return ended ? RowFilter::finish() : ended;
  }

 private:
  static constexpr std::size_t kWaitingMax = 1000;

  struct Series {
    LogPace pace;
    IntervalMeans means;
    std::optional<std::int64_t> last_ms = {};
    std::vector<HeldRow> first_rows = {};
  };

  std::vector<std::size_t> places_of(const std::vector<std::string>& names) const {
    std::vector<std::size_t> places;
    for (const std::string& name : names)
      if (const auto found = std::ranges::find(columns_, name); found != columns_.end())
        places.push_back(static_cast<std::size_t>(found - columns_.begin()));
    return places;
  }

  Series& series_of(std::string_view group) {
    if (const auto found = groups_.find(group); found != groups_.end()) return found->second;
    Series series{{series_.row_interval_ms, spec().table.interval_ms > 0},
                  {columns_.size(), series_.row_interval_ms, std::llround(series_.gap_s * 1000),
                   has_readings_}};
    return groups_.emplace(group, std::move(series)).first->second;
  }

  Status release(Series& series) {
    for (const HeldRow& held : std::exchange(series.first_rows, {})) {
      InputRow row = held.row();
      if (auto taken = take(series, row); !taken) return taken;
    }
    return {};
  }

  Status end_log() {
    for (auto& [name, series] : groups_)
      if (auto released = release(series); !released) return released;
    groups_.clear();
    return {};
  }

  /// In a regular log, such a row keeps its place.
  Status add_timeless(InputRow& row) {
    row.is_reading = has_readings_ || takes_means_;
    if (row.is_reading && !row.problem) return {};
    values_.clear();
    if (!row.is_reading) append_floats(row.features, values_);
    std::ranges::replace(values_, kUnavailable, NAN);
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

  Status take(Series& series, InputRow& row) {
    const WrittenTime time = row.time.value_or(WrittenTime());
    takes_means_ = has_readings_ || !series.pace.is_regular();
    const auto visit = [&](const WrittenTime& start, std::span<const float> values) {
      return add_made(row, start, values);
    };
    if (auto done = takes_means_ ? series.means.close_until(time, visit)
                                 : series.means.fill_until(time, visit);
        !done)
      return done;
    values_.clear();
    append_floats(row.features, values_);
    for (const std::size_t place : of_time_) values_[place] = NAN;
    for (const std::size_t place : of_targets_)
      if (has_future_rows_ && std::isnan(values_[place])) values_[place] = kUnavailable;
    series.means.add(values_);
    if (takes_means_) {
      ++reading().found.notes.lines;  // data.bad_lines is a share of the lines, not of their means.
      return {};
    }
    if (!has_future_rows_) series.means.complete(values_);
    std::ranges::replace(values_, kUnavailable, NAN);
    return pass_on(row);
  }

  /// The row has the line that has completed it.
  Status add_made(const InputRow& next, const WrittenTime& start, std::span<const float> values) {
    values_.assign(values.begin(), values.end());
    InputRow row{.line = next.line,
                 .time = start,
                 .group = next.group,
                 .ends_sample = takes_means_,
                 .is_filled = !takes_means_};
    const std::uint64_t lines = reading().found.notes.lines;
    Status passed = pass_on(row);
    reading().found.notes.lines = lines;
    return passed;
  }

  Status pass_on(InputRow& row) {
    times_.clear();
    append_time_features(series_, row.time, times_);
    for (std::size_t i = 0; i < of_time_.size(); ++i) values_[of_time_[i]] = times_[i];
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

  const SeriesSpec& series_ = spec().series;
  /// Rows at the end of the log may have known inputs, but no target yet.
  bool has_future_rows_ =
      !series_.known_columns.empty() && series_.known_file.empty() && spec().table.interval_ms == 0;
  std::string logger_;
  std::vector<std::string> columns_;
  std::vector<std::size_t> of_time_, of_targets_;
  bool has_readings_ = false, takes_means_ = false;
  std::map<std::string, Series, std::less<>> groups_;
  std::vector<float> values_, times_;
};

}  // namespace

std::unique_ptr<RowSink> make_resample(Reading& reading, RowSink& next) {
  const bool needed = reading.spec.table.resamples && reading.spec.series.row_interval_ms > 0;
  return needed ? std::make_unique<ResampleStep>(reading, next) : nullptr;
}

}  // namespace signet
