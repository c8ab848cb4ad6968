#include "core/data/level_samples.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <variant>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"

namespace signet {

float running_size(std::vector<float> values) {
  constexpr std::size_t kPercentile = 95;
  for (float& value : values) value = std::abs(value);
  const auto rank = std::uint64_t{values.size() - 1} * kPercentile / 100;
  const auto place = values.begin() + static_cast<std::ptrdiff_t>(rank);
  std::ranges::nth_element(values, place);
  return *place;
}

std::vector<std::size_t> thinned(std::vector<std::size_t> samples, std::size_t most) {
  if (samples.size() <= most) return samples;
  std::vector<std::size_t> some;
  for (std::uint64_t part = 0; part < most; ++part) {
    const std::uint64_t from = samples.size() * part / most;
    const std::uint64_t to = samples.size() * (part + 1) / most;
    some.push_back(samples[static_cast<std::size_t>(from + mix(part, 1) % (to - from))]);
  }
  return some;
}

std::size_t level_samples_max(const Dataset& data) {
  constexpr std::size_t kSamplesMax = 50'000, kValuesMax = 1'000'000;
  return std::clamp(kValuesMax / data.columns_count(), kGroupMin, kSamplesMax);
}

std::vector<std::size_t> within_limits(const Dataset& data, std::vector<std::size_t> samples) {
  return thinned(std::move(samples), level_samples_max(data));
}

std::vector<std::vector<float>> values_of_columns(const Dataset& data,
                                                  std::span<const std::size_t> samples) {
  const Dataset* windows = data.window_rows();
  const FeatureRows& rows = (windows != nullptr ? *windows : data).rows();
  std::vector<std::vector<float>> columns(data.columns_count());
  RowBuffer buffer;
  for (const std::size_t sample : samples) {
    const auto row = rows.read(windows != nullptr ? data.last_row(sample) : sample, 1, buffer);
    if (!row) return std::vector<std::vector<float>>(columns.size());
    std::visit(
        [&](const auto& cells) {
          for (std::size_t c = 0; c < columns.size(); ++c)
            columns[c].push_back(static_cast<float>(cells[c]));
        },
        *row);
  }
  return columns;
}

std::vector<float> without_missing(std::vector<float> values) {
  std::erase_if(values, [](float value) { return !std::isfinite(value); });
  return values;
}

std::int64_t usual_step_ms(std::span<const std::int64_t> ms) {
  constexpr std::size_t kStepsMax = 10'000;
  std::vector<std::int64_t> steps;
  for (std::size_t i = ms.size(); i-- > 1 && steps.size() < kStepsMax;)
    if (ms[i] != ms[i - 1]) steps.push_back(std::abs(ms[i] - ms[i - 1]));
  if (steps.empty()) return 0;
  const auto middle = steps.begin() + std::ssize(steps) / 2;
  std::ranges::nth_element(steps, middle);
  return *middle;
}

std::vector<float> sorted_running(std::span<const float> values, float rest_limit) {
  std::vector<float> running;
  std::ranges::copy_if(values, std::back_inserter(running), [rest_limit](float value) {
    return std::isfinite(value) && std::abs(value) >= rest_limit;
  });
  std::ranges::sort(running);
  return running;
}

float sorted_quantile(std::span<const float> sorted, double share) {
  return sorted[static_cast<std::size_t>(
      std::lround(share * static_cast<double>(sorted.size() - 1)))];
}

}  // namespace signet
