#include "agent/trainer/batch_spread.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

#include "core/data/dataset.hpp"
#include "core/signs/lane_sum.hpp"

namespace signet {

BatchSpread::BatchSpread(const Dataset& data) {
  if (data.labels().empty()) return;
  std::vector<std::size_t> sizes(static_cast<std::size_t>(std::ranges::max(data.labels())) + 1);
  for (const std::int32_t label : data.labels()) ++sizes.at(static_cast<std::size_t>(label));
  std::vector<std::size_t> by_size(sizes.size());
  std::iota(by_size.begin(), by_size.end(), std::size_t{0});
  std::ranges::stable_sort(by_size, std::greater(), [&](std::size_t c) { return sizes[c]; });
  is_usual_.resize(sizes.size());
  std::size_t covered = 0;
  for (const std::size_t c : by_size) {
    is_usual_[c] = 2 * covered <= data.size();
    covered += sizes[c];
  }
}

double BatchSpread::of(const BatchView& batch) const {
  const auto mean_square = [](std::span<const float> values) {
    return values.empty() ? 0 : sum_of_squares(values) / static_cast<double>(values.size());
  };
  if (batch.labels.empty())
    return std::max(mean_square(batch.features), mean_square(batch.targets));
  double sum = 0;
  for (std::size_t i = 0; i < batch.size; ++i)
    if (is_usual_.at(static_cast<std::size_t>(batch.labels[i])))
      sum += mean_square(batch.slice(i, 1).features);
  return sum / static_cast<double>(batch.size);
}

}  // namespace signet
