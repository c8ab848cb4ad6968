#include "core/data/spec.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>

namespace signet {

std::vector<std::string> time_feature_names(const SeriesSpec& spec) {
  std::vector<std::string> names;
  for (const TimeFeature feature : spec.time_features) {
    const std::string name = feature == TimeFeature::Hour ? "hour" : "weekday";
    names.insert(names.end(), {name + "_sin", name + "_cos"});
  }
  return names;
}

std::vector<std::string> named_features(const DataSpec& spec) {
  std::vector<std::string> names = spec.feature_columns;
  for (const std::string& name : time_feature_names(spec.series))
    if (!names.empty() && std::ranges::count(names, name) == 0) names.push_back(name);
  return names;
}

std::vector<float> missing_numbers(const DataSpec& spec) {
  std::vector<float> numbers;
  for (std::string code : spec.missing_codes) {
    std::ranges::replace(code, ',', '.');
    const char* end = code.data() + code.size();
    double number = 0;
    const auto read = std::from_chars(code.data() + (code.starts_with('+') ? 1 : 0), end, number);
    if (read.ec == std::errc() && read.ptr == end &&
        std::abs(number) <= double{std::numeric_limits<float>::max()})
      numbers.push_back(static_cast<float>(number));
  }
  return numbers;
}

}  // namespace signet
