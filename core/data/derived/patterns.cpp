#include "core/data/derived/patterns.hpp"

#include <bit>
#include <cmath>
#include <cstdlib>
#include <limits>
#include <set>

#include <Eigen/Core>

namespace signet {

float Pattern::share_in(std::span<const float> values) const {
  const Eigen::Map<const Eigen::ArrayXf> x(values.data(), std::ssize(values));
  Eigen::ArrayXf out = Eigen::ArrayXf::Zero(x.size());
  const auto step = static_cast<Eigen::Index>(dilation);
  Eigen::Index shift = -4 * step;
  for (const float weight : weights) {
    const Eigen::Index count = x.size() - std::abs(shift);
    out.segment(shift < 0 ? -shift : 0, count) += weight * x.segment(shift < 0 ? 0 : shift, count);
    shift += step;
  }
  const float size = out.abs().mean();
  if (size < std::numeric_limits<float>::min()) return 0.5F;
  return ((out * (1 / size) - level) * kPatternSlope + 0.5F).max(0).min(1).mean();
}

std::vector<Pattern> patterns_for(std::size_t rows, std::span<const std::size_t> columns) {
  std::set<std::size_t> dilations;
  for (int i = 0; i <= 5 && !columns.empty(); ++i)
    dilations.insert(
        static_cast<std::size_t>(std::pow(static_cast<double>(rows - 1) / 8, i / 5.0) + 1e-6));
  std::vector<Pattern> patterns;
  for (const std::size_t dilation : dilations)
    for (unsigned taps = 0; taps < 1U << kPatternTaps; ++taps) {
      if (std::popcount(taps) != 3) continue;
      Pattern pattern{columns[patterns.size() % columns.size()], dilation};
      for (std::size_t i = 0; i < kPatternTaps; ++i)
        pattern.weights.at(i) = (taps >> i & 1U) != 0 ? 2 : -1;
      // Multiples of the golden ratio spread the levels evenly.
      pattern.level = static_cast<float>(patterns.size() * 377 % 610) * 3 / 610 - 1.5F;
      patterns.push_back(pattern);
    }
  return patterns;
}

}  // namespace signet
