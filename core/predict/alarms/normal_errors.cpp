#include "core/predict/alarms/normal_errors.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/check.hpp"
#include "core/data/anomaly/error_counts.hpp"

namespace signet {

std::vector<ErrorQuantile> quantiles_of(std::vector<double> errors) {
  std::erase_if(errors, [](double error) { return !std::isfinite(error); });
  std::sort(errors.begin(), errors.end());
  std::vector<ErrorQuantile> quantiles;
  // Another sample exceeds the i-th of n sorted errors with probability (n - i) / (n + 1).
  const auto count = static_cast<double>(errors.size());
  const auto add = [&](std::size_t i) {
    const double share = (count - static_cast<double>(i)) / (count + 1);
    if (quantiles.empty() || share < quantiles.back().share_above)
      quantiles.push_back({share, errors[i]});
  };
  for (int k = 0; !errors.empty(); ++k) {
    const double above = std::pow(10.0, -k / 8.0) * (count + 1);
    if (above < 1) break;
    // The smallest i whose share is not above the wanted one. 1e-9 compensates rounding errors.
    const double i = std::max(0.0, std::ceil(count - above - 1e-9));
    add(std::min(errors.size() - 1, static_cast<std::size_t>(i)));
  }
  if (!errors.empty()) add(errors.size() - 1);
  return quantiles;
}

std::vector<ErrorQuantile> quantiles_of_counts(std::span<const double> counts) {
  constexpr double samples_max = 100'000;
  const double total = std::accumulate(counts.begin(), counts.end(), 0.0);
  std::vector<double> errors(static_cast<std::size_t>(std::min(std::round(total), samples_max)));
  std::size_t range = 0;
  double below = 0;  // count of the ranges before it
  for (std::size_t i = 0; i < errors.size(); ++i) {
    const double rank = (static_cast<double>(i) + 0.5) / static_cast<double>(errors.size()) * total;
    while (below + counts[range] < rank) below += counts[range++];
    errors[i] = error_at(static_cast<double>(range) + (rank - below) / counts[range]);
  }
  return quantiles_of(std::move(errors));
}

double threshold_for(const std::vector<ErrorQuantile>& quantiles, double false_alarms) {
  SIGNET_CHECK(!quantiles.empty(), "a threshold needs errors of normal samples");
  const auto next = std::find_if(quantiles.begin(), quantiles.end(), [&](const ErrorQuantile& q) {
    return q.share_above <= false_alarms;
  });
  if (next == quantiles.end()) return quantiles.back().error;
  if (next == quantiles.begin() || next->share_above == false_alarms) return next->error;
  // Interpolates: the error grows about linearly with the logarithm of the share.
  const ErrorQuantile& before = *(next - 1);
  const double way = std::log(before.share_above / false_alarms) /
                     std::log(before.share_above / next->share_above);
  return before.error + way * (next->error - before.error);
}

}  // namespace signet
