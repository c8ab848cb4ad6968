#include "core/input/features/series.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>

namespace signet {
namespace {

constexpr float kNoTime = std::numeric_limits<float>::quiet_NaN();

void set_on_circle(double turn, float* values) {
  values[0] = static_cast<float>(std::sin(2 * std::numbers::pi * turn));
  values[1] = static_cast<float>(std::cos(2 * std::numbers::pi * turn));
}

}  // namespace

Status fill_time_features(const SeriesSpec& spec, const std::optional<WrittenTime>& time,
                          float* values) {
  constexpr double day_ms = 86'400'000, week = 7;
  for (const TimeFeature feature : spec.time_features) {
    const bool of_day = feature == TimeFeature::Hour;
    if (!time || !(of_day ? time->has_clock : time->has_date)) {
      values[0] = values[1] = kNoTime;
    } else if (of_day) {
      set_on_circle(time->clock_ms / day_ms, values);
    } else if (time->is_ambiguous()) {
      return Error{ErrorKind::Malformed,
                   "the day may be the first or the second number of the date; say which in the "
                   "job: data.dates = \"day_first\" or \"month_first\""};
    } else {
      set_on_circle(time->weekday() / week, values);
    }
    values += 2;
  }
  return {};
}

RowPlace SeriesReader::next(std::string_view group, const std::optional<WrittenTime>& time) {
  auto found = groups_.find(group);
  if (found == groups_.end()) {
    found =
        groups_.emplace(std::string(group), Group{static_cast<std::uint32_t>(names_.size())}).first;
    names_.emplace_back(group);
  }
  Group& series = found->second;
  RowPlace place{series.number, 0};
  if (!time) return place;
  if (series.last) {
    constexpr float ms = 1000;
    const auto passed = time_between(*series.last, *time);
    place.passed_s = passed ? static_cast<float>(*passed) / ms : INFINITY;
  }
  series.last = time;
  constexpr std::size_t enough = 1000;
  if (place.passed_s > 0 && std::isfinite(place.passed_s) && passed_.size() < enough)
    passed_.insert(std::ranges::upper_bound(passed_, place.passed_s), place.passed_s);
  return place;
}

float SeriesReader::longest_s(const SeriesSpec& spec) const {
  constexpr float times_usual = 3;
  if (spec.gap_s > 0) return static_cast<float>(spec.gap_s);
  // If no time has passed between any rows, only an earlier time begins a new series.
  if (passed_.empty()) return std::numeric_limits<float>::max();
  return times_usual * passed_[(passed_.size() - 1) / 2];
}

}  // namespace signet
