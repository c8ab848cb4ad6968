#include "core/data/anomaly/error_counts.hpp"

#include <algorithm>
#include <cmath>

namespace signet {
namespace {

constexpr double kRangesPerOctave = 8, kLowestOctave = -32;

}  // namespace

void count_error(double error, std::vector<std::uint32_t>& counts) {
  if (!std::isfinite(error)) return;
  const double position = error > 0 ? (std::log2(error) - kLowestOctave) * kRangesPerOctave : 0;
  const auto range = static_cast<std::size_t>(std::clamp(position, 0.0, kErrorRanges - 1.0));
  counts.resize(std::max(counts.size(), range + 1));
  ++counts[range];
}

double error_at(double position) {
  return std::exp2(position / kRangesPerOctave + kLowestOctave);
}

}  // namespace signet
