// Marks the rows that end a sample of data.window: consecutive rows of one log and one group,
// without a gap in time.
#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/anomaly/running.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/keys.hpp"
#include "core/input/features/step.hpp"
#include "core/input/series_clock.hpp"

namespace signet {
namespace {

/// The usual interval is the median of this number of intervals, within the first kRowsAhead rows.
constexpr std::size_t kIntervals = 1000, kRowsAhead = 10'000;

class WindowStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    blank_.assign(layout.shape.empty() ? 0 : element_count(layout.shape).value_or(0), NAN);
    unreadable_ = 0;
    const bool joins = series_.joins_files() || reading().source.log > 0;
    const std::string logger = joins && layout.has_times ? reading().logger() : "";
    if (joins && (layout.shape.empty() || (!logger.empty() && logger == logger_))) {
      for (auto& [name, group] : groups_) group.in_new_file = true;
      holds_ = estimates_;
      return RowFilter::begin(layout);
    }
    logger_ = logger;
    end_groups();
    intervals_.clear();
    seen_ = 0;
    holds_ = estimates_ = layout.has_times && (series_.gap_s == 0 || series_.forecasts());
    if (!layout.shape.empty())
      gap_s_ = series_.gap_s > 0 ? static_cast<float>(series_.gap_s) : kNoGap;
    if (const std::int64_t ms = resampled_interval_ms(spec()); ms > 0 && layout.has_times) {
      holds_ = estimates_ = false;
      reading().found.usual_interval_ms = ms;
      // States leave no gaps, except where they are unknown.
      if (series_.gap_s == 0 ||
          (layout.has_readings && spec().table.resampling == Resampling::States))
        gap_s_ = gap_intervals_ * static_cast<float>(ms) / 1000;
    }
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (row.is_reading) return place(row, nullptr, 0);
    // An unreadable line is a row without values, so that the other rows keep their distances. Its
    // group is unknown.
    const bool after_break = unreadable_ >= series_.rows;
    unreadable_ = row.has_features() ? 0 : unreadable_ + 1;
    if (unreadable_ > 0 && unreadable_ < series_.rows && series_.group_column.empty() &&
        !groups_.empty() && !blank_.empty())
      row.features = std::span<const float>(blank_);
    Group* group = row.has_features() ? &group_of(row.group) : nullptr;
    float passed_s = group == nullptr ? 0 : time_passed(*group, row);
    if (after_break && series_.group_column.empty()) passed_s = INFINITY;
    if (estimates_) estimate_gap(passed_s);
    if (!holds_) return place(row, group, passed_s);
    held_.push_back({HeldRow(row), group, passed_s});
    return estimates_ ? Status() : release();
  }

  Status idle() override {
    const Status released = release();
    return released ? RowFilter::idle() : released;
  }

  Status end() override {
    if (auto released = release(); !released) return released;
    return RowFilter::end();
  }

  Status finish() override {
    end_groups();
    if (auto finished = RowFilter::finish(); !finished || rows_ == 0) return finished;
    const std::string length = std::to_string(needed_);
    const std::string gap =
        gap_s_ < kNoGap ? " of more than " + value_text(double{gap_s_}) + " s" : "";
    const std::string disorder = backwards_.warning("and a new series begins at each such row");
    // A model's window is fixed.
    const std::string more_rows =
        gap.empty() ? "give more rows" : "give more rows without a gap" + gap;
    const std::string remedy = 2 * backwards_.rows > count_ ? disorder
                               : !reading().options.answers ? more_rows
                               : gap.empty() ? "collect more data, or lower data.window.rows"
                                             : "a series ends at a gap" + gap +
                                                   ": set data.gap_s, or lower data.window.rows";
    reading().found.notes.series = "samples of " + counted(series_.rows, "row") + ", from " +
                                   std::to_string(count_) + " series without a gap" + gap;
    if (longest_ < needed_ && reading().options.answers)
      return error_in({file_}, ErrorKind::Missing, "a sample needs " + length + " consecutive rows",
                      "the longest series has only " + counted(longest_, "row") + "; " + remedy,
                      Cause::NoSamples);
    if (backwards_.rows > 0) reading().found.notes.remarks.push_back(disorder);
    if (unused_ > rows_ / 20)
      reading().found.notes.remarks.push_back(
          std::to_string(unused_) + " of " + std::to_string(rows_) +
          " rows are not used, because they belong to series shorter than " + length + " rows; " +
          remedy);
    return {};
  }

 private:
  static constexpr float kNoGap = std::numeric_limits<float>::max();

  struct Group {
    std::uint32_t number = 0;
    std::size_t rows = 0;  ///< of its current series
    std::optional<WrittenTime> last = {};
    std::vector<float> passed_s = {};  ///< before each of these rows, while the gap is estimated
    bool in_new_file = false;
    SeriesClock clock = {};
  };
  struct Held {
    HeldRow row;
    Group* group;
    float passed_s;
  };

  void end_groups() {
    for (auto& [name, group] : groups_) end_series(group, 0);
    groups_.clear();
  }

  Group& group_of(std::string_view name) {
    const auto found = groups_.find(name);
    return (found != groups_.end() ? found : groups_.emplace(name, Group{numbered_++}).first)
        ->second;
  }

  /// Seconds since the previous row of the group: infinite if the time goes back, 0 if unknown.
  float time_passed(Group& group, const InputRow& row) {
    // Only a date shows that a file continues the previous one.
    const bool joins = std::exchange(group.in_new_file, false);
    if (joins && !(row.time && row.time->has_date)) group.last.reset();
    if (!row.time) return joins ? INFINITY : 0;
    const auto before = std::exchange(group.last, row.time);
    if (!before) return INFINITY;  // Earlier rows were written before the clock was set.
    const auto passed_ms = time_between(*before, *row.time);
    if (!passed_ms && !joins) backwards_.add(reading(), file_, row.line);
    return passed_ms ? static_cast<float>(*passed_ms) / 1000 : INFINITY;
  }

  void estimate_gap(float passed_s) {
    if (passed_s > 0 && std::isfinite(passed_s)) {
      intervals_.insert(std::ranges::upper_bound(intervals_, passed_s), passed_s);
      const float usual_s = intervals_[(intervals_.size() - 1) / 2];
      if (series_.gap_s == 0) gap_s_ = gap_intervals_ * usual_s;
      reading().found.usual_interval_ms = std::llround(double{usual_s} * 1000);
    }
    estimates_ = ++seen_ < kRowsAhead && intervals_.size() < kIntervals;
  }

  /// The last `kept` rows begin the next series.
  void end_series(Group& group, std::size_t kept) {
    const std::size_t rows = std::exchange(group.rows, kept) - kept;
    count_ += rows > 0 ? 1 : 0;
    unused_ += rows < needed_ ? rows : 0;
    longest_ = std::max(longest_, rows);
  }

  Status place(InputRow& row, Group* group, float passed_s) {
    row.ends_sample = false;
    if (group == nullptr) return RowFilter::add(row);
    if (passed_s > gap_s_) end_series(*group, 0);
    ++group->rows;
    ++rows_;
    if (estimates_) {
      // In a pipe, later rows may show that an earlier interval was a gap.
      group->passed_s.push_back(passed_s);
      for (std::size_t back = 1; back < std::min(group->rows, series_.rows); ++back)
        if (group->passed_s[group->passed_s.size() - back] > gap_s_) end_series(*group, back);
    }
    row.series = group->number;
    row.series_ms = group->clock.advance(row.time);
    row.series_rows = group->rows;
    row.ends_sample =
        !row.is_filled && group->rows >= needed_ && (group->rows - needed_) % series_.step == 0;
    return RowFilter::add(row);
  }

  Status release() {
    holds_ = false;
    for (const Held& held : std::exchange(held_, {})) {
      InputRow row = held.row.row();
      if (auto placed = place(row, held.group, held.passed_s); !placed) return placed;
    }
    return {};
  }

  const SeriesSpec& series_ = spec().series;
  const std::size_t needed_ = series_.rows_needed();
  // A few lost rows hardly change a running mean.
  const float gap_intervals_ = series_.derive == Derive::Running
                                   ? std::max(3.0F, static_cast<float>(running_span(series_)))
                                   : 3;
  // The state of the current file, or with joins_files() of all files of one logger:
  std::string file_, logger_;
  std::map<std::string, Group, std::less<>> groups_;
  std::vector<Held> held_;
  std::vector<float> blank_, intervals_;  // the intervals are sorted
  float gap_s_ = kNoGap;
  std::size_t seen_ = 0, unreadable_ = 0;
  bool estimates_ = false, holds_ = false;
  // Of all files:
  std::uint32_t numbered_ = 0;
  std::size_t rows_ = 0, count_ = 0, longest_ = 0, unused_ = 0;
  Disorder backwards_;
};

}  // namespace

std::unique_ptr<RowSink> make_windows(Reading& reading, RowSink& next) {
  return reading.spec.series.windows() && !reading.spec.series.whole_recordings
             ? std::make_unique<WindowStep>(reading, next)
             : nullptr;
}

}  // namespace signet
