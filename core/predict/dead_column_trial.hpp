#pragma once

#include <span>
#include <vector>

#include "core/input/row.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Finds out whether the answer of a classifier or a regression depends on its dead columns, so
/// that an unimportant sensor does not stop all answers.
class DeadColumnTrial {
 public:
  DeadColumnTrial() = default;
  explicit DeadColumnTrial(const ModelCard& card);

  /// Tries values from the whole range of each dead column in one sample. True if one of them gives
  /// another class, or moves a target by more than the model's usual error.
  bool changes_answer(Predictor& predictor, std::span<const float> inputs,
                      std::span<const DeadColumn> dead) const;

 private:
  bool differ(const Predictions& answers, bool are_classes) const;

  std::vector<float> usual_errors_;  // of each target; empty: unknown
};

}  // namespace signet
