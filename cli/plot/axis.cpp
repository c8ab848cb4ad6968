#include "cli/plot/axis.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "core/input/table/written_time.hpp"

namespace signet::plot {
namespace axis_detail {

constexpr double kSecond = 1000, kMinute = 60 * kSecond, kHour = 60 * kMinute, kDay = 24 * kHour;
constexpr double kNumberStepsMax = 7, kTimeStepsMax = 9;

/// The smallest of 1, 2, 5, 10, 20, ... and their tenths that is at least `least`.
double round_step(double least) {
  const double power = std::pow(10.0, std::floor(std::log10(least)));
  for (const double factor : {1, 2, 5})
    if (factor * power >= least) return factor * power;
  return 10 * power;
}

/// None if the step is longer than two weeks.
std::optional<double> time_step(const Range& range) {
  const double least = (range.high - range.low) / kTimeStepsMax;
  if (least < kSecond) return round_step(std::max(1.0, least));
  for (const double unit : {kSecond, kMinute})
    for (const double count : {1, 2, 5, 10, 15, 30})
      if (count * unit >= least) return count * unit;
  for (const double hours : {1, 2, 3, 6, 12, 24, 48, 7 * 24, 14 * 24})
    if (hours * kHour >= least) return hours * kHour;
  return std::nullopt;
}

/// The values `origin` plus a multiple of `step` within the axis.
std::vector<double> multiples(const Axis& axis, double step, double origin = 0) {
  std::vector<double> values;
  const auto last = std::llround(std::floor((axis.high - origin) / step));
  for (auto i = std::llround(std::ceil((axis.low - origin) / step)); i <= last; ++i)
    values.push_back(origin + static_cast<double>(i) * step);
  return values;
}

Axis with_numbers(Axis axis, double step, double unit = 1) {
  const double largest = std::max(std::abs(axis.low), std::abs(axis.high)) / unit;
  const auto decimals = static_cast<int>(-std::floor(std::log10(step / unit) + 1e-9));
  const bool is_plain = largest < 1e9 && decimals <= 7;
  const int digits = std::max(1, static_cast<int>(std::floor(std::log10(largest))) + decimals + 1);
  for (const double value : multiples(axis, step))
    axis.ticks.push_back({value, is_plain
                                     ? fmt::format("{:.{}f}", value / unit, std::max(0, decimals))
                                     : fmt::format("{:.{}g}", value / unit, digits)});
  return axis;
}

/// A single value gets `room` on both sides.
Range widened(Range range, double room) {
  return range.low < range.high ? range : Range{range.low - room, range.high + room};
}

WrittenTime time_at(double ms) {
  return time_after({.has_date = true, .has_clock = true}, std::llround(ms));
}

void add_months(Axis& axis, double offset_ms) {
  namespace chrono = std::chrono;
  const double least = (axis.high - axis.low) / kTimeStepsMax / (30 * kDay);
  auto step = static_cast<int>(12 * round_step(std::max(1.0, least / 12)));
  for (const int months : {6, 3, 2, 1})
    if (months >= least) step = months;
  const chrono::year_month_day first{chrono::sys_days(chrono::days(time_at(axis.low).day))};
  for (int month = std::max(0, int{first.year()}) * 12 / step * step;; month += step) {
    const chrono::sys_days day{chrono::year(month / 12) / (month % 12 + 1) / 1};
    const double ms = static_cast<double>(day.time_since_epoch().count()) * kDay;
    if (ms - offset_ms > axis.high) return;
    if (ms - offset_ms >= axis.low)
      axis.ticks.push_back({ms - offset_ms, iso_text(time_at(ms)).substr(0, step < 12 ? 7 : 4)});
  }
}

}  // namespace axis_detail

Range usual_range(std::vector<double> values) {
  std::erase_if(values, [](double value) { return std::isnan(value); });
  const std::size_t count = values.size();
  std::erase_if(values, [](double value) { return std::isinf(value); });
  if (values.empty()) return {0, 0, count};
  std::ranges::sort(values);
  const std::size_t few = values.size() / 100;
  const double low = values[few], high = values[values.size() - 1 - few];
  const double reach = high > low ? 5 * (high - low) : INFINITY;
  const auto first = std::ranges::lower_bound(values, low - reach);
  const auto end = std::ranges::upper_bound(values, high + reach);
  return {*first, *(end - 1), count - static_cast<std::size_t>(end - first)};
}

Axis number_axis(Range range, std::string title) {
  using namespace axis_detail;
  const double size = std::abs(range.low), spread = range.high - range.low;
  // Smaller differences are the rounding of a float.
  const double room = spread > size * 5e-7 ? 0.04 * spread : size > 0 ? 0.05 * size : 1;
  const double low = range.low == 0 ? 0 : range.low - room, high = range.high + room;
  return with_numbers({low, high, std::move(title)}, round_step((high - low) / kNumberStepsMax));
}

Axis count_axis(Range range, std::string title) {
  using namespace axis_detail;
  range = widened(range, 1);
  return with_numbers({range.low, range.high, std::move(title)},
                      round_step(std::max(1.0, (range.high - range.low) / kTimeStepsMax)));
}

Axis logarithmic_axis(Range range, std::string title) {
  using namespace axis_detail;
  Axis axis{std::floor(range.low), std::ceil(range.high), std::move(title)};
  if (axis.low == axis.high) axis = {axis.low - 1, axis.high + 1, axis.title};
  const double step = round_step(std::max(1.0, (axis.high - axis.low) / kNumberStepsMax));
  for (const double value : multiples(axis, step))
    axis.ticks.push_back({value, fmt::format("{:g}", std::pow(10.0, value))});
  return axis;
}

Axis duration_axis(Range range, const std::string& title) {
  using namespace axis_detail;
  range = widened(range, kSecond);
  double step = time_step(range).value_or(kDay);
  if (step >= kDay)
    step = kDay * round_step(std::max(1.0, (range.high - range.low) / kDay / kTimeStepsMax));
  const auto [unit, name] = step >= kDay      ? std::pair(kDay, "days")
                            : step >= kHour   ? std::pair(kHour, "h")
                            : step >= kMinute ? std::pair(kMinute, "min")
                                              : std::pair(kSecond, "s");
  return with_numbers({range.low, range.high, title + " (" + name + ")"}, step, unit);
}

Axis date_axis(Range range, double offset_ms, std::string title) {
  using namespace axis_detail;
  constexpr std::array kWeekdays{"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"};
  constexpr double kFirstMonday = 4 * kDay;
  range = widened(range, kHour);
  Axis axis{range.low, range.high, std::move(title)};
  const auto step = time_step(range);
  if (!step) {
    add_months(axis, offset_ms);
    return axis;
  }
  std::string before;
  for (const double value : multiples(axis, *step, kFirstMonday - offset_ms)) {
    const WrittenTime time = time_at(value + offset_ms);
    const std::string text = iso_text(time), date = text.substr(0, 10);
    if (*step >= kDay)
      axis.ticks.push_back({value, date, kWeekdays[static_cast<std::size_t>(time.weekday())]});
    else
      axis.ticks.push_back(
          {value, text.substr(11, *step >= kMinute ? 5 : 12), date == before ? "" : date});
    before = date;
  }
  return axis;
}

}  // namespace signet::plot
