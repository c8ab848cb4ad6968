#pragma once

#include <cmath>
#include <cstdint>
#include <optional>

#include "core/base/model_score.hpp"

namespace signet {

/// Larger is better: the accuracy, or the negative test loss if there is no accuracy.
inline double evaluation_score(const ModelScore& score) {
  return score.accuracy ? *score.accuracy : -score.loss.value_or(NAN);
}

/// The best evaluation of a run so far. Only counts the evaluations after every evaluate.every
/// rounds, so that restarts do not change when a run ends.
struct BestEvaluation {
  std::optional<double> score;  ///< see evaluation_score()
  std::uint64_t since = 0;      ///< number of evaluations since then

  /// A score of NaN is worse than all others.
  void add(double next) {
    ++since;
    if (next != next || (score && next <= *score)) return;
    score = next;
    since = 0;
  }
};

}  // namespace signet
