// data.resample: gives a log one row for each interval. A log that has them passes through.
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/data/settings/keys.hpp"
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
    Series& series = series_of(row);
    const std::int64_t ms = row.time->latest_utc_ms(0);
    const auto before = std::exchange(series.last_ms, ms);
    shares_.add_step(before ? ms - *before : interval_ms_);
    if (before && !has_readings_) series.pace.add(ms - *before);
    // No window is complete before its third row.
    if (!has_readings_ && !series.pace.is_known() && series.first_rows.size() < kWaitingMax) {
      series.first_rows.emplace_back(row);
      return {};
    }
    const Status released = release(series);
    return released ? take(series, row) : released;
  }

  Status finish() override {
    if (auto ended = end_log(); !ended) return ended;
    report();
    Status finished = RowFilter::finish();
    if (of_nights_ > 0)
      reading().found.notes.series +=
          "; " + std::to_string(of_nights_) + " rows fill gaps that recur";
    return finished;
  }

 private:
  static constexpr std::size_t kWaitingMax = 1000;
  static constexpr std::int64_t kWeekMs = 7 * kMsPerDay;

  struct Series {
    LogPace pace;
    IntervalMeans means;
    std::optional<std::int64_t> last_ms = {}, passed_ms = {};  ///< of the rows that came and went
    std::uint64_t line = 0;
    bool takes_means = false;
    std::vector<HeldRow> first_rows = {};
    std::vector<std::pair<float, std::int64_t>> states = {};  ///< each value, and when it began
  };

  bool holds_states() const {
    return has_readings_ && spec().table.resampling == Resampling::States;
  }

  std::vector<std::size_t> places_of(const std::vector<std::string>& names) const {
    std::vector<std::size_t> places;
    for (const std::string& name : names)
      if (const auto found = std::ranges::find(columns_, name); found != columns_.end())
        places.push_back(static_cast<std::size_t>(found - columns_.begin()));
    return places;
  }

  Series& series_of(const InputRow& row) {
    if (const auto found = groups_.find(row.group); found != groups_.end()) return found->second;
    const bool renews = holds_states() && series_.gap_s == 0;
    const MeanRules rules{interval_ms_,   renews ? kWeekMs : std::llround(series_.gap_s * 1000),
                          has_readings_,  series_.forecasts(),
                          holds_states(), renews};
    Series series{{interval_ms_, spec().table.interval_ms > 0},
                  {columns_.size() + row.targets.size(), rules}};
    return groups_.emplace(row.group, std::move(series)).first->second;
  }

  Status release(Series& series) {
    for (const HeldRow& held : std::exchange(series.first_rows, {})) {
      InputRow row = held.row();
      if (auto taken = take(series, row); !taken) return taken;
    }
    return {};
  }

  /// A forecast from a part of an interval would be wrong, and a service goes on later.
  Status end_log() {
    for (auto& [name, series] : groups_) {
      if (auto released = release(series); !released) return released;
      if (series_.forecasts() || reading().options.is_followed) continue;
      if (auto closed = series.means.close_last(visitor(series, name)); !closed) return closed;
    }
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

  IntervalMeans::Visit visitor(Series& series, std::string_view group) {
    group_ = group;
    return [this, &series](MeanRow& mean) { return add_made(series, mean); };
  }

  bool is_repeated_hour(const WrittenTime& time) const {
    return interval_ms_ == 3'600'000 && SeriesClock::may_change_at(time);
  }

  Status take(Series& series, InputRow& row) {
    const WrittenTime time = row.time.value_or(WrittenTime());
    const std::int64_t ms = time.latest_utc_ms(0);
    series.line = row.line;
    takes_means_ = has_readings_ || !series.pace.is_regular();
    // The first row that passes through also closes the last mean.
    series.takes_means = series.takes_means || takes_means_;
    const auto visit = visitor(series, row.group);
    if (auto done = series.takes_means ? series.means.close_until(time, visit)
                                       : series.means.fill_until(time, visit);
        !done)
      return done;
    series.takes_means = takes_means_;
    values_.clear();
    append_floats(row.features, values_);
    append_floats(row.targets, values_);
    for (const std::size_t place : of_time_) values_[place] = NAN;
    for (const std::size_t place : of_targets_)
      if (has_future_rows_ && std::isnan(values_[place])) values_[place] = kUnavailable;
    ++readings_;
    tied_ += series.means.add(values_, row.label) ? 1 : 0;
    if (takes_means_ || (std::exchange(series.passed_ms, ms) == ms && !is_repeated_hour(time))) {
      dropped_ += series.means.is_late() || !takes_means_ ? 1 : 0;
      ++reading().found.notes.lines;  // data.bad_lines is a share of the lines, not of their means.
      return {};
    }
    if (!has_future_rows_) series.means.complete(values_);
    std::ranges::replace(values_, kUnavailable, NAN);
    shares_.read_ms += interval_ms_;
    return pass_on(row, false);
  }

  /// The row has the line that has completed it.
  Status add_made(Series& series, MeanRow& mean) {
    const std::int64_t ms = mean.start.latest_utc_ms(0);
    // The row that passed through last stands for this interval.
    if (series.passed_ms && *series.passed_ms >= ms && *series.passed_ms < ms + interval_ms_)
      return {};
    if (std::ranges::all_of(mean.values, [](float value) { return std::isnan(value); })) {
      dropped_ += mean.readings;
      return {};
    }
    of_nights_ += mean.readings == 0 && mean.is_night ? 1 : 0;
    (mean.readings > 0 ? shares_.read_ms : shares_.filled_ms) += interval_ms_;
    series.passed_ms = ms;
    values_ = std::move(mean.values);
    if (holds_states()) watch_states(series, ms);
    InputRow row{.line = series.line,
                 .label = mean.label,
                 .time = mean.start,
                 .group = group_,
                 .ends_sample = series.takes_means,
                 .is_filled = !series.takes_means};
    const std::uint64_t lines = reading().found.notes.lines;
    Status passed = pass_on(row, mean.readings == 0 && !mean.is_night);
    reading().found.notes.lines = lines;
    return passed;
  }

  void watch_states(Series& series, std::int64_t ms) {
    series.states.resize(values_.size(), {NAN, 0});
    for (std::size_t i = 0; i < values_.size(); ++i) {
      const auto& name =
          i < columns_.size() ? columns_[i] : spec().target_columns[i - columns_.size()];
      auto& [value, since_ms] = series.states[i];
      // Each word of a category has an input, which is 0 while other words come and go.
      if (std::exchange(value, values_[i]) != values_[i] || (value == 0 && name.contains('=')))
        since_ms = ms;
      if (ms - since_ms > kWeekMs) reading().found.unchanged_states.insert(name);
      if (std::isnan(value) && std::ranges::count(of_time_, i) == 0)
        ++reading().found.missing_values[name];
    }
  }

  void report() {
    const std::string of_all = " of " + std::to_string(readings_) + " readings ";
    if (10 * dropped_ > readings_)
      reading().remark(std::to_string(dropped_) + of_all +
                       "are left out, because their times do not rise or they cover less than half "
                       "of an interval; check the times, or set a shorter interval");
    if (10 * tied_ > readings_)
      reading().remark(
          std::to_string(tied_) + of_all +
          "have the time of the previous one, but other values; if they come from several devices, "
          "set data.group, and if another column has the clock, data.time_column");
  }

  Status pass_on(InputRow& row, bool is_held) {
    if (auto counted = reading().count_interval(is_held); !counted) return counted;
    times_.clear();
    append_time_features(series_, row.time, times_);
    for (std::size_t i = 0; i < of_time_.size(); ++i) values_[of_time_[i]] = times_[i];
    row.features = std::span<const float>(values_).first(columns_.size());
    row.targets = std::span(values_).subspan(columns_.size());
    return RowFilter::add(row);
  }

  const SeriesSpec& series_ = spec().series;
  TimeShares& shares_ = reading().found.time_shares;
  /// Rows at the end of the log may have known inputs, but no target yet.
  bool has_future_rows_ =
      !series_.known_columns.empty() && series_.known_file.empty() && spec().table.interval_ms == 0;
  std::int64_t interval_ms_ = resampled_interval_ms(spec());
  std::string logger_;
  std::string_view group_;  // of the rows that are being made
  std::vector<std::string> columns_;
  std::vector<std::size_t> of_time_, of_targets_;
  bool has_readings_ = false, takes_means_ = false;
  std::map<std::string, Series, std::less<>> groups_;
  std::vector<float> values_, times_;
  std::uint64_t readings_ = 0, dropped_ = 0, tied_ = 0, of_nights_ = 0;
};

}  // namespace

std::unique_ptr<RowSink> make_resample(Reading& reading, RowSink& next) {
  const bool needed = resampled_interval_ms(reading.spec) > 0;
  return needed ? std::make_unique<ResampleStep>(reading, next) : nullptr;
}

}  // namespace signet
