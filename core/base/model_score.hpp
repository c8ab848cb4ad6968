#pragma once

#include <cmath>
#include <cstdint>
#include <optional>

#include "core/base/ids.hpp"

namespace signet {

/// The result of a model on test data or held-out samples; empty if it was not evaluated.
struct ModelScore {
  std::optional<double> accuracy = {};  ///< only of a classifier
  std::optional<double> loss = {};      ///< mean, in the unit of the training loss
  /// Only of a regression: the mean absolute error, in the units of the targets.
  std::optional<double> mean_error = {};

  /// The root of a regression's loss; none if that loss is the absolute error.
  std::optional<double> rms_error() const {
    return loss && loss != mean_error ? std::optional(std::sqrt(*loss)) : std::nullopt;
  }
  bool known() const { return accuracy || (loss && std::isfinite(*loss)); }
  bool operator==(const ModelScore&) const = default;
};

/// The result of the parameters x_k, with k = next_round.
struct Evaluated {
  RoundId next_round;
  ModelScore score;
};

/// Compares by accuracy, or else by loss. An evaluated model is better than one without a result.
inline bool is_better(const ModelScore& a, const ModelScore& b) {
  if (!a.known() || !b.known()) return a.known();
  if (a.accuracy && b.accuracy) return *a.accuracy > *b.accuracy;
  return a.loss && b.loss && *a.loss < *b.loss;
}

/// True if `score` is worse than the `trivial` answer on the same samples by more than chance.
inline bool is_clearly_worse(const ModelScore& score, const ModelScore& trivial,
                             std::uint64_t samples) {
  constexpr std::uint64_t kSamplesMin = 100;
  constexpr double kErrorFactor = 1.25, kMoreMistakes = 0.05;
  if (samples < kSamplesMin) return false;
  if (score.accuracy && trivial.accuracy)
    return *score.accuracy + kMoreMistakes < *trivial.accuracy;
  return score.mean_error && trivial.mean_error &&
         *score.mean_error > kErrorFactor * *trivial.mean_error;
}

}  // namespace signet
