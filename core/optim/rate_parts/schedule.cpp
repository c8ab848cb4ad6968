#include "core/optim/rate_parts/schedule.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace signet {

namespace {

constexpr double kWarmUpShare = 0.1, kWarmUpRoundsMax = 100;
constexpr double kOpenWarmUpRounds = 20;
constexpr double kLongWarmUp = 2.5;  // times the usual length
// With a carry, the rate of an open run falls no further, so that it can follow its data.
constexpr std::uint64_t kOpenRoundsMax = 5000;

}  // namespace

RateSchedule::RateSchedule(Horizon horizon, std::uint64_t rounds)
    : horizon_(horizon), rounds_(static_cast<double>(std::max<std::uint64_t>(rounds, 1))) {}

double RateSchedule::length(const RoundStatistics& s) const {
  if (!is_open()) return rounds_;
  const std::uint64_t done = s.carried ? std::min(s.round.value, kOpenRoundsMax) : s.round.value;
  return 2 * (static_cast<double>(done) + kOpenWarmUpRounds);
}

double RateSchedule::warm_up(RoundId round) const {
  return rise(round, 1);
}

double RateSchedule::long_warm_up(RoundId round) const {
  return rise(round, kLongWarmUp);
}

double RateSchedule::rise(RoundId round, double stretch) const {
  const double duration =
      is_open() ? stretch * kOpenWarmUpRounds
                : std::clamp(kWarmUpShare * (stretch * rounds_), 1.0, kWarmUpRoundsMax);
  return std::min(1.0, (static_cast<double>(round.value) + 1) / duration);
}

double RateSchedule::anneal(RoundId round) const {
  if (is_open()) return 1;
  const double left = rounds_ - static_cast<double>(round.value) - 0.5;
  return std::clamp(left / (rounds_ / 2), 0.0, 1.0);
}

double RateSchedule::cosine(RoundId round) const {
  const double way = (static_cast<double>(round.value) + 0.5) / rounds_;
  return (1 + std::cos(std::numbers::pi * std::min(way, 1.0))) / 2;
}

}  // namespace signet
