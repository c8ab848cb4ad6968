#include "core/predict/intervals/error_rows.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>

#include "core/data/settings/spec.hpp"

namespace signet {
namespace error_rows_detail {

std::int64_t time_of_day(std::int64_t ms) {
  return (ms % kMsPerDay + kMsPerDay) % kMsPerDay;
}

/// Half an hour is rounded down.
bool are_within(std::int64_t hours, std::int64_t time, std::int64_t other_time) {
  const std::int64_t ms = std::abs(time - other_time);
  return std::min(ms, kMsPerDay - ms) <= hours * kMsPerHour + kMsPerHour / 2;
}

}  // namespace error_rows_detail

ErrorRow& ErrorRows::row(std::int64_t key, std::optional<std::int64_t> ms, std::size_t width) {
  const auto [time, is_new] =
      times_of_day_.try_emplace(key, ms ? error_rows_detail::time_of_day(*ms) : kNoTime);
  ErrorRow& found = rows_[{time->second, key}];
  if (is_new) found = {ms, std::vector<float>(width, NAN)};
  return found;
}

void ErrorRows::keep_newest(std::size_t count) {
  for (; times_of_day_.size() > count; times_of_day_.erase(times_of_day_.begin()))
    rows_.erase({times_of_day_.begin()->second, times_of_day_.begin()->first});
}

std::vector<ErrorRow> ErrorRows::dated() const {
  std::vector<ErrorRow> found;
  for (const auto& [key, time] : times_of_day_)
    if (time != kNoTime) found.push_back(rows_.at({time, key}));
  return found;
}

void ErrorRows::visit_nearest(std::optional<std::int64_t> ms,
                              const std::function<void(const ErrorRow&)>& visit,
                              const std::function<bool()>& wants_more) const {
  using error_rows_detail::are_within;
  std::size_t left = rows_.size();
  auto midnight = rows_.begin();
  for (; left > 0 && (!ms || midnight->first.first == kNoTime); --left) visit(midnight++->second);
  if (!ms) return;
  // The visited rows are those from `earlier` to before `later`, on a dial of 24 hours.
  const std::int64_t time = error_rows_detail::time_of_day(*ms);
  auto later = rows_.lower_bound({time, INT64_MIN}), earlier = later;
  for (std::int64_t hours = 0; left > 0 && (hours == 0 || wants_more()); ++hours) {
    for (; left > 0; --left) {
      if (later == rows_.end()) later = midnight;
      if (!are_within(hours, time, later->first.first)) break;
      visit(later++->second);
    }
    for (; left > 0; --left) {
      const auto before = std::prev(earlier == midnight ? rows_.end() : earlier);
      if (!are_within(hours, time, before->first.first)) break;
      visit(before->second);
      earlier = before;
    }
  }
}

}  // namespace signet
