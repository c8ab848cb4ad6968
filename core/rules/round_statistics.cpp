#include "core/rules/round_statistics.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/median.hpp"
#include "core/optim/smoothness.hpp"

namespace signet {

namespace {

// A figure counts at most as this many times the median of all absolute figures. Honest estimates
// for equation (1) differ by a factor of about two; losses differ more, if the data do.
constexpr double kStatisticMost = 10, kLossMost = 100;

/// Mean of the values after clamping each to [-median, most * median], where median is that of the
/// absolute values. Sums in the given order, so that equal votes give equal bits.
double bounded_mean(const std::vector<double>& values, double most) {
  if (values.empty()) return 0;
  std::vector<double> sizes;
  sizes.reserve(values.size());
  for (const double value : values) sizes.push_back(std::abs(value));
  const double median = median_of(std::move(sizes), Middle::Upper);
  double sum = 0;
  for (const double value : values) sum += std::clamp(value, -median, most * median);
  return sum / static_cast<double>(values.size());
}

}  // namespace

RoundStatistics statistics_of(RoundId round, Voters voters) {
  std::vector<double> local, cross, loss, curvature, probed;
  for (const Voter* voter : voters) {
    local.push_back(double{voter->vote.local});
    cross.push_back(double{voter->vote.cross});
    loss.push_back(double{voter->vote.loss});
    if (voter->vote.curvature) curvature.push_back(double{*voter->vote.curvature});
    if (voter->vote.trainer_curvature) probed.push_back(double{*voter->vote.trainer_curvature});
  }
  RoundStatistics s;
  s.round = round;
  s.voters = local.size();
  s.local = bounded_mean(local, kStatisticMost);
  s.cross = bounded_mean(cross, kStatisticMost);
  s.loss = bounded_mean(loss, kLossMost);
  s.density = median_density(curvature, voters.size());
  if (!curvature.empty()) s.curvature = median_of(std::move(curvature), Middle::Upper);
  // Honest boards measure in the same rounds, so a liar would be alone in the others.
  if (2 * probed.size() > voters.size())
    s.trainer_curvature = median_of(std::move(probed), Middle::Upper);
  return s;
}

RoundStatistics carried_statistics_of(RoundId round, Voters voters) {
  std::vector<double> sizes;
  for (const Voter* voter : voters) sizes.push_back(std::abs(double{voter->vote.local}));
  RoundStatistics s = statistics_of(round, voters);
  s.local = bounded_mean(sizes, kStatisticMost);
  s.carried = true;
  return s;
}

}  // namespace signet
