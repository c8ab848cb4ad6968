#include "core/optim/rate_parts/schedule.hpp"

#include <algorithm>
#include <cmath>

namespace signet {

double anneal(RoundId round, std::uint64_t rounds) {
  const auto total = static_cast<double>(std::max<std::uint64_t>(rounds, 1));
  const double left = total - static_cast<double>(round.value) - 0.5;
  return std::clamp(left / (total / 2), 0.0, 1.0);
}

double rise(RoundId round, double length) {
  return std::min(1.0, (static_cast<double>(round.value) + 1) / length);
}

double warm_up_rounds(double rounds) {
  return std::clamp(0.1 * rounds, 1.0, 100.0);
}

// 1 / sqrt(K) as in Theorem 1. An open run never anneals, and has half the rate instead.
double local_rate_share(const RateSpec& spec, RoundId round, std::uint64_t rounds) {
  if (spec.controller != ControllerKind::Guarded) return 1;
  const auto of_length = [](double length) {
    constexpr double kFullRateUpTo = 100;  // rounds
    return std::sqrt(kFullRateUpTo / std::max(length, kFullRateUpTo));
  };
  if (spec.horizon == Horizon::Open) return of_length(4 * (static_cast<double>(round.value) + 1));
  return of_length(static_cast<double>(rounds)) * anneal(round, rounds);
}

}  // namespace signet
