#pragma once

#include <algorithm>

#include "core/optim/rate_controller.hpp"

namespace signet {

/// How the default rate keeps the step of a round from being too long.
enum class StepLimit {
  None,
  /// For a given start, which may be trained, and then has a low loss in a steep valley: the
  /// loss_cap() of the present loss.
  Loss,
  /// For an external model, whose given start is often random: the loss_cap() of the first or the
  /// present loss, whichever is larger. It is only low for a trained start.
  FirstLoss,
  /// For a random start: the StepCorrection.
  Correction,
};

/// A step lowers the loss by about rate x S_k. Returns the rate at which that is a quarter of
/// `loss` (Polyak's step size).
inline double loss_cap(double loss, const RoundStatistics& s) {
  constexpr double kLossShare = 0.25;
  return kLossShare * loss / s.local;
}

/// c_k <= 1. L = d assumes a curvature of 1 along each coordinate. Small networks and large targets
/// have far more, and their steps then disable ReLU units or raise S_k without end.
struct StepCorrection {
  // A step is too long if it exceeds both this part of rms(x_0) and this part of loss / S_k.
  static constexpr double kLongOfRms = 0.1, kLongOfLoss = 0.5;
  static constexpr double kShortOfRms = 0.025;  // no correction makes a step shorter
  // Layers with few inputs begin with large weights, but the other layers bear no longer steps.
  static constexpr double kRmsMax = 0.125;

  /// If the uncorrected `step` is too long, the correction falls as far as necessary. It then keeps
  /// its value, so that the rate still follows S_k; a plain cap would make the rate of such a model
  /// constant. It rises again before steps become short, so that a few rounds of bad data do not
  /// stall a run.
  void adapt(double step, double rms, const RoundStatistics& s) {
    const double size = std::min(rms, kRmsMax);
    const double shortest = kShortOfRms * size;
    const double longest = std::max(kLongOfRms * size, kLongOfLoss * s.loss / s.local);
    value = std::min(1.0, std::clamp(value, shortest / step, longest / step));
  }

  double value = 1;
};

}  // namespace signet
