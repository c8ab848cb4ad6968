#include "core/data/settings/spec.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <set>

#include "core/base/from_text.hpp"

namespace signet {
namespace {

struct TimeUnit {
  std::string_view symbol, name;
  std::int64_t ms;
};
constexpr std::array kTimeUnits{
    TimeUnit{"w", "week", 604'800'000}, TimeUnit{"d", "day", 86'400'000},
    TimeUnit{"h", "hour", 3'600'000},   TimeUnit{"min", "minute", 60'000},
    TimeUnit{"s", "second", 1000},      TimeUnit{"ms", "millisecond", 1}};

/// Appends the names that `names` lacks.
void add_new_names(const std::vector<std::string>& more, std::vector<std::string>& names) {
  std::set<std::string> known(names.begin(), names.end());
  for (const std::string& name : more)
    if (known.insert(name).second) names.push_back(name);
}

/// spec.feature_columns with the targets and the known columns of a forecast, and without the
/// columns of categories.
std::vector<std::string> listed_features(const DataSpec& spec) {
  std::vector<std::string> names = spec.feature_columns;
  if (!names.empty() && spec.series.forecasts()) add_new_names(spec.target_columns, names);
  if (!names.empty()) add_new_names(spec.series.known_columns, names);
  for (const Category& category : spec.table.categories) std::erase(names, category.column);
  return names;
}

}  // namespace

std::optional<std::int64_t> parse_time_span(std::string_view text) {
  constexpr double ms_max = 3660 * 86'400'000.0;
  const double count = take_from_text<double>(text).value_or(0);
  if (text.starts_with(' ')) text.remove_prefix(1);
  const std::string_view singular = text.substr(0, text.size() - (text.ends_with('s') ? 1 : 0));
  for (const TimeUnit& unit : kTimeUnits) {
    const double ms = count * static_cast<double>(unit.ms);
    if ((text == unit.symbol || singular == unit.name) && ms >= 1 && ms <= ms_max)
      return std::llround(ms);
  }
  return std::nullopt;
}

std::string time_span_text(std::int64_t ms) {
  const auto unit = std::find_if(kTimeUnits.begin() + 2, kTimeUnits.end(),
                                 [&](const TimeUnit& each) { return ms % each.ms == 0; });
  return std::to_string(ms / unit->ms) + std::string(unit->symbol);
}

std::vector<std::string> category_feature_names(const TableSpec& spec) {
  std::vector<std::string> names;
  for (const Category& category : spec.categories)
    for (const std::string& word : category.words) names.push_back(category.column + "=" + word);
  return names;
}

std::vector<std::string> time_feature_names(const SeriesSpec& spec) {
  std::vector<std::string> names;
  for (const TimeFeature feature : spec.time_features) {
    const std::string name = feature == TimeFeature::Hour ? "hour" : "weekday";
    names.insert(names.end(), {name + "_sin", name + "_cos"});
  }
  return names;
}

std::vector<std::string> derived_features(const DataSpec& spec) {
  std::vector<std::string> names = category_feature_names(spec.table);
  add_new_names(time_feature_names(spec.series), names);
  return names;
}

std::vector<std::string> numeric_features(const DataSpec& spec) {
  const std::vector<std::string> all = derived_features(spec);
  const std::set<std::string> derived(all.begin(), all.end());
  std::vector<std::string> names = listed_features(spec);
  std::erase_if(names, [&](const std::string& name) { return derived.contains(name); });
  return names;
}

std::vector<std::string> named_features(const DataSpec& spec) {
  std::vector<std::string> names = listed_features(spec);
  if (!spec.feature_columns.empty()) add_new_names(derived_features(spec), names);
  return names;
}

std::vector<float> missing_numbers(const DataSpec& spec) {
  std::vector<float> numbers;
  for (std::string code : spec.missing_codes) {
    std::ranges::replace(code, ',', '.');
    const auto number = from_text<double>(code.substr(code.starts_with('+') ? 1 : 0));
    if (number && std::abs(*number) <= double{std::numeric_limits<float>::max()})
      numbers.push_back(static_cast<float>(*number));
  }
  return numbers;
}

}  // namespace signet
