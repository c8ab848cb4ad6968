#pragma once

#include <cmath>

#include "core/optim/rate_controller.hpp"

namespace signet {

/// p_k = reach x rms(x_0) / sqrt(K). A random walk of K such steps moves a parameter by the part
/// `reach` of its initial size. 1 / sqrt(K) is the rate of Theorem 1.
inline double constant_rate(double reach, double rms, double rounds) {
  return reach * rms / std::sqrt(rounds);
}

/// The reach of the default rate. An L from probes is an upper bound, so steps may be longer with
/// it (./dev paper models).
inline double reach_of_gradients(const RoundStatistics& s, bool probed) {
  constexpr double kReach = 0.5, kProbedReach = 1, kProbedReachOfCarry = 0.75;
  if (!probed) return kReach;
  return s.carried ? kProbedReachOfCarry : kProbedReach;
}

/// With a carry, the mean of a few outcomes is about half a step, so the rate is doubled.
inline double carry_factor(const RoundStatistics& s) {
  return s.carried ? 2 : 1;
}

}  // namespace signet
