#include "core/data/derived/statistics.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numbers>
#include <numeric>
#include <set>

#include "core/data/derived/derived_names.hpp"

namespace signet {
namespace statistics_detail {

constexpr std::size_t kFrameMax = 256, kRowsPerBand = 8, kColumnBandsMin = 4, kColumnBandsMax = 32;
/// Limits for all columns together. Each column keeps kColumnBandsMin bands and one pair.
constexpr std::size_t kAllBandsMax = 512, kPairsMax = 132;

std::vector<std::size_t> by_name(const std::vector<std::string>& names) {
  std::vector<std::size_t> order(names.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::sort(order, {}, [&](std::size_t i) -> const std::string& { return names[i]; });
  return order;
}

/// Names such as "ax", "ay" and "az" are neighbours, and belong to one sensor.
std::vector<std::pair<std::size_t, std::size_t>> pairs_of(const std::vector<std::size_t>& order) {
  std::vector<std::pair<std::size_t, std::size_t>> pairs;
  for (std::size_t i = 0; i < order.size(); ++i) {
    const std::size_t reach = std::max<std::size_t>(1, kPairsMax / order.size());
    for (std::size_t j = i + 1; j < order.size() && j <= i + reach; ++j)
      pairs.emplace_back(order[i], order[j]);
  }
  return pairs;
}

}  // namespace statistics_detail

StatisticsPlan::StatisticsPlan(const DataSpec& spec, const std::vector<std::string>& column_names)
    : rows(spec.series.rows), columns(column_names.size()) {
  using namespace statistics_detail;
  if (is_short()) return;
  const std::vector<std::string> listed = derived_features(spec);
  const std::set<std::string> derived(listed.begin(), listed.end());
  std::vector<std::string> names;
  for (std::size_t column = 0; column < columns; ++column) {
    if (derived.contains(column_names[column])) continue;
    measured.push_back(column);
    names.push_back(column_names[column]);
  }
  pairs = pairs_of(by_name(names));
  if (spec.series.whole_recordings) patterns = patterns_for(rows, by_name(names));
  const std::size_t share = kAllBandsMax / std::max<std::size_t>(1, measured.size());
  bands = std::clamp(std::min(rows / kRowsPerBand, share), kColumnBandsMin, kColumnBandsMax);
  frame = std::min(rows, kFrameMax);
  const std::size_t rest = rows - frame, steps = (2 * rest + frame - 1) / frame;
  frame_step = steps == 0 ? frame : rest / steps;
  frames = rest / frame_step + 1;
  transform = std::bit_ceil(frame);
}

std::vector<float> StatisticsPlan::taper() const {
  const auto length = static_cast<double>(frame);
  std::vector<float> values(frame);
  for (std::size_t i = 0; i < frame; ++i) {
    const double sine = std::sin(std::numbers::pi * (static_cast<double>(i) + 0.5) / length);
    values[i] = static_cast<float>(sine * sine * std::sqrt(8 / (3 * length)));
  }
  return values;
}

std::vector<std::string> statistics_names(const DataSpec& spec,
                                          const std::vector<std::string>& columns) {
  const StatisticsPlan plan(spec, columns);
  std::vector<std::string> names;
  const auto of_all = [&](const std::string& what) {
    for (const std::string& column : columns) names.push_back(derived_name(column, what));
  };
  const auto of_measured = [&](const std::string& what) {
    for (const std::size_t i : plan.measured) names.push_back(derived_name(columns[i], what));
  };
  if (plan.is_short())
    for (std::size_t row = 1; row < plan.rows; ++row) of_all("-" + std::to_string(plan.rows - row));
  of_all("last");
  if (plan.is_short()) return names;
  of_all("mean");
  for (const char* what : {"min", "max", "deviation", "step"}) of_measured(what);
  for (std::size_t part = 1; part <= kWindowParts; ++part)
    of_measured("part" + std::to_string(part));
  for (std::size_t band = 1; band <= plan.bands; ++band) of_measured("band" + std::to_string(band));
  for (const auto& [first, second] : plan.pairs)
    names.push_back(derived_name(columns[plan.measured[first]],
                                 "correlation(" + columns[plan.measured[second]] + ")"));
  for (std::size_t i = 0; i < plan.patterns.size(); ++i)
    names.push_back(derived_name(columns[plan.measured[plan.patterns[i].column]],
                                 "pattern" + std::to_string(i + 1)));
  return names;
}

}  // namespace signet
