#include "core/optim/start_size.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

namespace signet {

namespace {

/// Of an even sample of the sizes that are positive; 0 if there are none.
double ninetieth_percentile(std::span<const float> x) {
  constexpr std::size_t kSampleMax = std::size_t{1} << 16U;
  const auto is_nonzero = [](float value) { return std::abs(value) > 0; };
  const auto stride =
      static_cast<std::size_t>(std::ranges::count_if(x, is_nonzero)) / kSampleMax + 1;
  std::vector<float> sizes;
  std::size_t seen = 0;
  for (const float value : x)
    if (is_nonzero(value) && seen++ % stride == 0) sizes.push_back(std::abs(value));
  if (sizes.empty()) return 0;
  const auto found = sizes.begin() + (std::ssize(sizes) - 1) * 9 / 10;
  std::ranges::nth_element(sizes, found);
  return double{*found};
}

}  // namespace

double start_size(std::span<const float> x, const FrozenPart& frozen) {
  constexpr double kTimesPercentileMost = 40;
  std::vector<float> trained;
  x = frozen.trained_of(x, trained);
  const double most = kTimesPercentileMost * ninetieth_percentile(x);
  double sum = 0;
  for (const float value : x) sum += std::min(double{value} * double{value}, most * most);
  return x.empty() ? 0 : std::sqrt(sum / static_cast<double>(x.size()));
}

}  // namespace signet
