#pragma once

#include <cmath>
#include <optional>

namespace signet {

/// The result of a model on test data or held-out samples; empty if it was not evaluated.
struct ModelScore {
  std::optional<double> accuracy = {}, loss = {};

  bool known() const { return accuracy || (loss && std::isfinite(*loss)); }
};

/// Compares by accuracy, or else by loss. An evaluated model is better than one without a result.
inline bool is_better(const ModelScore& a, const ModelScore& b) {
  if (!a.known() || !b.known()) return a.known();
  if (a.accuracy && b.accuracy) return *a.accuracy > *b.accuracy;
  return a.loss && b.loss && *a.loss < *b.loss;
}

}  // namespace signet
