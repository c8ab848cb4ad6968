#pragma once

#include <algorithm>
#include <cmath>
#include <optional>

#include "core/optim/controllers/paper_rate.hpp"

namespace signet {

/// m_k = min(S_k / L, M_k): the rate of equation (1), limited by its geometric mean M_k. With a
/// carry, m_k is M_k alone, because the outcomes only add up if their rates are alike.
struct MeasuredRate {
  static constexpr double kMemory = 100;  // rounds of the mean
  // Just before a carry, the mean catches up with S_k / L. Otherwise the rate of a fitted model
  // would jump back to that of its first rounds.
  static constexpr double kMemoryAtSwitch = 2;

  /// Adds a round, and returns its m_k. None if the estimates allow no step.
  std::optional<double> next(const RoundStatistics& s) {
    const double earlier_smoothness = equation.smoothness().value(s.density);
    const double wanted = double{equation.rate(s)};
    // The first probes may be far off, so the mean uses the newest L for all its rounds.
    if (equation.is_probed())
      mean_log += std::log(earlier_smoothness / equation.smoothness().value(s.density));
    if (wanted > 0) {
      // The newest value has the weight 1 / n at first, a plain mean, and 1 / kMemory later.
      seen += 1;
      const double memory = s.switching ? kMemoryAtSwitch : kMemory;
      mean_log += (std::log(wanted) - mean_log) / std::min(seen, memory);
    }
    if (s.carried && seen > 0) return mean();
    if (wanted > 0) return std::min(wanted, mean());
    return std::nullopt;
  }

  /// M_k.
  double mean() const { return std::exp(mean_log); }

  PaperRate equation;
  double seen = 0;  ///< rounds in the mean
  double mean_log = 0;
};

}  // namespace signet
