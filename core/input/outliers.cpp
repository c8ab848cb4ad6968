#include "core/input/outliers.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <span>
#include <utility>

#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/storage/column_moments.hpp"

namespace signet {
namespace {

constexpr std::size_t kReadingsMin = 8;
constexpr double kFarther = 20;  ///< times the distance of all other values

/// Values between these limits are no outliers.
struct Fence {
  float low, high;
  std::size_t outside;
};

/// Quick test for outliers in a column: k of n values that are far away are at least about sqrt(n /
/// k) deviations from the mean, whatever their distance.
bool is_suspicious(const ColumnMoments& moments, std::size_t column) {
  const std::uint64_t count = moments.count(column);
  if (count < kReadingsMin) return false;
  const double mean = moments.mean(column), deviation = std::sqrt(moments.variance(column));
  const double farthest = std::max(moments.high(column) - mean, mean - moments.low(column));
  return farthest > 0.8 * std::min(9.0, std::sqrt(static_cast<double>(count - 1))) * deviation;
}

/// Finds the range of all values of a column that are not outliers. `readings` are its
/// ends and its median; the innermost value of each end is no outlier.
Fence fence_of(const std::vector<float>& readings) {
  const std::size_t count = readings.size();
  const double median = double{readings[count / 2]};
  std::size_t first = 0, last = count - 1;
  const auto distance = [&](std::size_t i) { return std::abs(double{readings[i]} - median); };
  Fence fence{readings[first], readings[last], 0};
  for (std::size_t taken = 1; taken < count / 2; ++taken) {
    // Removes the end that is farther away, if it is far outside of the remaining values.
    const double farthest = std::max(distance(first), distance(last));
    if (distance(first) > distance(last)) {
      ++first;
    } else {
      --last;
    }
    const double rest = std::max(distance(first), distance(last));
    if (rest > 0 && farthest > kFarther * rest) fence = {readings[first], readings[last], taken};
  }
  return fence;
}

std::string remark_on(const std::string& name, const Fence& fence, float example) {
  return counted(fence.outside, "reading") + " of " + quoted_text(name) +
         (fence.outside == 1 ? " (" : " (such as ") + value_text(double{example}) +
         (fence.outside == 1 ? ") is" : ") are") + " far from all others, which range from " +
         value_text(double{fence.low}) + " to " + value_text(double{fence.high});
}

/// True for values such as -127, 6553.5, -9999 and 1e30, with which sensors report errors.
bool is_error_code(float value) {
  constexpr double kCountMax = 0x1p64;
  const double size = std::abs(double{value});
  for (const double scale : {1.0, 10.0, 100.0}) {
    const double digits = std::round(size * scale);
    if (digits < 99 || std::abs(digits - size * scale) > 0.01) continue;
    for (const double near : {digits, digits + 1})
      if (near == std::exp2(std::round(std::log2(near)))) return true;
    if (digits + 1 == std::pow(10.0, std::round(std::log10(digits)))) return true;
  }
  return size > kCountMax;
}

/// Billions may be counts of bytes, which vary, whereas a code repeats exactly.
bool may_be_events(const std::vector<float>& readings, std::size_t count, const Fence& fence) {
  constexpr float kHuge = 1e9;
  std::vector<float> sizes;
  for (const float value : readings)
    if ((value < fence.low || value > fence.high) && !is_error_code(value))
      sizes.push_back(std::abs(value));
  if (sizes.empty() || fence.outside <= std::max<std::size_t>(2, count / 1000)) return false;
  const auto [smallest, largest] = std::ranges::minmax(sizes);
  return smallest < kHuge || smallest < largest;
}

/// Columns that may have outliers.
Result<std::vector<PassedColumn>> suspicious_columns(const FloatPass& pass, std::size_t width) {
  ColumnMoments moments(width);
  const Status done = pass([&](std::span<float> values) {
    moments.add(values);
    return false;
  });
  if (!done) return done.error();
  std::vector<PassedColumn> columns;
  for (std::size_t i = 0; i < width; ++i)
    if (is_suspicious(moments, i))
      columns.push_back({i, width, static_cast<std::size_t>(moments.count(i))});
  return columns;
}

}  // namespace

FloatPass sparing_rows(FloatPass pass, std::size_t width,
                       std::function<bool(std::size_t row)> is_spared) {
  return [pass = std::move(pass), width, is_spared = std::move(is_spared)](const auto& visit) {
    std::size_t next_row = 0;
    return pass([&](std::span<float> values) {
      std::vector<std::span<float>> spared;
      std::vector<float> hidden;
      for (std::size_t first = 0; first < values.size(); first += width, ++next_row) {
        if (!is_spared(next_row)) continue;
        const std::span<float> row = spared.emplace_back(values.subspan(first, width));
        hidden.insert(hidden.end(), row.begin(), row.end());
        std::ranges::fill(row, NAN);
      }
      const bool has_changed = visit(values);
      for (std::size_t i = 0; i < spared.size(); ++i)
        std::ranges::copy(std::span(hidden).subspan(i * width, width), spared[i].begin());
      return has_changed;
    });
  };
}

Status replace_outliers(OutlierRule rule, const FloatPass& pass,
                        const std::vector<std::string>& names, std::vector<std::string>& remarks) {
  if (rule == OutlierRule::Keep) return {};
  const std::size_t width = names.size();
  const auto suspicious = suspicious_columns(pass, width);
  if (!suspicious) return suspicious.error();
  for (const PassedColumn& column : *suspicious) {
    const auto ends =
        find_ends_and_median(pass, column, std::max<std::size_t>(1, column.count / 100) + 1);
    if (!ends) return ends.error();
    const std::vector<float>& readings = *ends;
    const Fence fence = fence_of(readings);
    if (fence.outside == 0) continue;
    const float farthest = readings.front() < fence.low ? readings.front() : readings.back();
    const bool keeps = rule == OutlierRule::Auto && may_be_events(readings, column.count, fence);
    remarks.push_back(remark_on(names[column.place], fence, farthest) +
                      (keeps ? "; such values are kept as rare events; if they are errors, list "
                               "them in data.missing, or set data.outliers = \"replace\""
                             : "; such values are clipped to that range; to keep them, set "
                               "data.outliers = \"keep\""));
    if (keeps) continue;
    Status changed = pass([&](std::span<float> values) {
      bool any = false;
      for (std::size_t at = column.place; at < values.size(); at += width) {
        if (!(values[at] < fence.low || values[at] > fence.high)) continue;
        values[at] = std::clamp(values[at], fence.low, fence.high);
        any = true;
      }
      return any;
    });
    if (!changed) return changed;
  }
  return {};
}

}  // namespace signet
