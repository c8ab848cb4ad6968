#pragma once

#include <variant>

namespace signet {

enum class ControllerKind {
  Guarded,      ///< the default: equation (1) with a limit against positive feedback
  Paper,        ///< equation (1) without changes
  Fixed,        ///< one rate for all rounds
  InverseSqrt,  ///< value / sqrt(K) of Theorem 1 (K: the job's rounds)
  Cosine,       ///< value (1 + cos(pi k / K)) / 2
};

/// The two estimates of the sum in equation (1); see core/optim/sign_statistics.hpp.
enum class Statistic { Local, Cross };

/// Whether the controller Guarded can rely on the number of rounds.
enum class Horizon {
  Rounds,  ///< the run ends after the job's rounds: the rate decreases towards the end
  Open,    ///< the run may end at any time
};

/// L of equation (1): the dimension d, a fixed number, or d times the curvature per coordinate that
/// agents measure along the voted steps.
struct ByDimension {
  bool operator==(const ByDimension&) const = default;
};
struct BySecant {
  bool operator==(const BySecant&) const = default;
};
using Smoothness = std::variant<ByDimension, double, BySecant>;

struct RateSpec {
  ControllerKind controller = ControllerKind::Guarded;
  double value = 0;  ///< Fixed: the rate; InverseSqrt: the numerator
  Smoothness smoothness;
  Statistic statistic = Statistic::Local;
  Horizon horizon = Horizon::Rounds;

  bool operator==(const RateSpec&) const = default;
};

}  // namespace signet
