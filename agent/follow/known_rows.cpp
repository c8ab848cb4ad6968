#include "agent/follow/known_rows.hpp"

#include <algorithm>
#include <vector>

#include "core/base/random.hpp"
#include "core/input/features/step.hpp"

namespace signet {
namespace known_rows_detail {

constexpr std::size_t kMarksMax = std::size_t{1} << 16;
constexpr std::int32_t kMinuteMs = 60'000;

bool is_dated(const SamplePlace& place) {
  return place.time && place.time->has_date;
}

std::uint64_t mark_of(const SamplePlace& place, std::int32_t day, std::int32_t clock_ms) {
  return mix(mix(place.digest, static_cast<std::uint64_t>(day)),
             static_cast<std::uint64_t>(clock_ms));
}

class Finder final : public SampleSink {
 public:
  Finder(const std::deque<std::uint64_t>& marks, const std::function<bool()>& goes_on)
      : marks_(marks), sorted_(marks.begin(), marks.end()), goes_on_(goes_on) {
    std::ranges::sort(sorted_);
  }

  KnownPart part() const { return {line_, has_more_, backwards_ > 4 * forwards_ + 2}; }

  Status add(const std::string& /*file*/, std::vector<float> /*features*/,
             std::span<const SamplePlace> places) override {
    for (const SamplePlace& place : places) {
      has_more_ = !(is_dated(place) ? has_dated(place) : has_undated(place));
      if (!has_more_) line_ = std::max(line_, place.line);
    }
    return goes_on_() ? Status() : Error{ErrorKind::Unavailable, "the service has ended"};
  }
  Status add_unreadable(const std::string& /*file*/, const Error& /*problem*/) override {
    return {};
  }
  void remark(const std::string& /*text*/) override {}
  const TrainedInputs* trained() const override { return &any_; }
  bool follows() const override { return true; }

 private:
  bool has(std::uint64_t mark) const { return std::ranges::binary_search(sorted_, mark); }

  bool has_dated(const SamplePlace& place) {
    const WrittenTime& time = *place.time;
    if (before_ && !time.is_ambiguous()) {
      const std::int64_t step_ms = time.latest_utc_ms(0) - before_->latest_utc_ms(0);
      forwards_ += step_ms > 0 ? 1 : 0;
      backwards_ += step_ms < 0 ? 1 : 0;
    }
    before_ = time;
    return has(mark_of(place, time.day, time.clock_ms)) ||
           has(mark_of(place, time.other_day, time.clock_ms));
  }

  /// A row without a date is known by the rows before it. An edit hides the next rows in this way,
  /// so they are counted if they are among the newest.
  bool has_undated(const SamplePlace& place) {
    const auto newest = std::min<std::ptrdiff_t>(kRecentRows + 1, std::ssize(marks_));
    const auto found = std::find(marks_.rbegin(), marks_.rbegin() + newest, place.recent_digest);
    const bool is_among_newest = found != marks_.rbegin() + newest;
    const bool is_counted = following_ > 0;
    following_ = is_among_newest ? found - marks_.rbegin() : following_ - (is_counted ? 1 : 0);
    return (++rows_ >= kRecentRows && has(place.recent_digest)) || is_among_newest || is_counted;
  }

  const std::deque<std::uint64_t>& marks_;
  std::vector<std::uint64_t> sorted_;
  const std::function<bool()>& goes_on_;
  TrainedInputs any_;
  std::optional<WrittenTime> before_;
  std::uint64_t line_ = 0, rows_ = 0, forwards_ = 0, backwards_ = 0;
  std::ptrdiff_t following_ = 0;
  bool has_more_ = false;
};

}  // namespace known_rows_detail

void KnownRows::add(const SamplePlace& place) {
  using namespace known_rows_detail;
  if (place.digest == 0) return;
  if (is_dated(place)) {
    const WrittenTime& time = *place.time;
    marks_.push_back(mark_of(place, time.day, time.clock_ms));
    // Spreadsheets drop the seconds.
    if (const std::int32_t rest_ms = time.clock_ms % kMinuteMs; rest_ms > 0)
      marks_.push_back(mark_of(place, time.day, time.clock_ms - rest_ms));
  } else {
    marks_.push_back(place.recent_digest);
  }
  while (marks_.size() > kMarksMax) marks_.pop_front();
}

KnownPart KnownRows::find_in(const std::string& path, const DataSpec& spec, const DataFiles& files,
                             const std::function<bool()>& goes_on) const {
  DataSpec of_rows = spec;
  of_rows.input = row_shape(spec);
  of_rows.series = {.group_column = spec.series.group_column,
                    .gap_s = spec.series.gap_s,
                    .time_features = spec.series.time_features,
                    .dates = spec.series.dates,
                    .time_columns = spec.series.time_columns,
                    .row_interval_ms = spec.series.row_interval_ms};
  if (!spec.series.known_file.empty()) {
    of_rows.series.known_columns = spec.series.known_columns;
    of_rows.series.known_file = spec.series.known_file;
    of_rows.series.known_rules = spec.series.known_rules;
  }
  known_rows_detail::Finder finder(marks_, goes_on);
  // The rows before an error count, and the error is reported when the file is followed.
  const bool is_whole = bool{stream_samples(of_rows, {{{path}}}, files, finder)};
  KnownPart part = finder.part();
  part.has_more = part.has_more || !is_whole;
  return part;
}

}  // namespace signet
