#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/base/ids.hpp"
#include "core/optim/smoothness.hpp"

namespace signet {

/// Measures the curvature of the loss along the step of the fleet. Let x and x' be the parameters
/// of two successive rounds, and g and g' the gradients of the same micro-batch at both. Then
///     r = <x - x', g - g'> / <x - x', x - x'>
/// is the curvature of the secant. A sign step has the same length in all d coordinates, x - x' =
/// eta v, so that r = v'Hv / d. Therefore L = d r is the smoothness in equation (1) along the voted
/// direction; the paper assumes r = 1. Using the same samples twice removes most of the noise from
/// the difference (Schraudolph, Yu and Guenter 2007).
///
/// Memory: 2 d floats between the two rounds.
class Secant {
 public:
  static bool begins_at(RoundId round) { return round.value % kSecantEvery == 0; }
  void keep(RoundId round, std::span<const float> parameters, std::span<const float> gradient);
  /// True if the previous round was stored.
  bool ends_at(RoundId round) const { return !gradient_.empty() && round_.next() == round; }
  RoundId kept() const { return round_; }
  /// Returns r, given the gradient of the stored round's micro-batch at these parameters. None if
  /// there was no step, or r is not finite. Releases the stored round.
  std::optional<double> measure(std::span<const float> parameters, std::span<const float> gradient);

 private:
  RoundId round_;
  std::vector<float> parameters_, gradient_;
};

}  // namespace signet
