#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "coordinator/round/events.hpp"
#include "core/base/model_score.hpp"

namespace signet {

/// The parameters of a run after a certain round, with their test results.
struct ExportedModel {
  RoundId round;  ///< x_k with k = round
  std::uint64_t digest = 0;
  std::span<const float> parameters;
  ModelScore score = {};
  SharedTensors tensors = {};  ///< of an external model
  bool diverged = false;       ///< the run has ended for this reason
  /// For a reconstruction without test data: HoldoutResult::error_counts of this model, or else of
  /// the last one that boards evaluated.
  std::vector<double> error_counts = {};
  /// Owns `parameters`. Null if they are the replica of a round machine that has finished.
  SharedSnapshot owner = {};
};

/// A model that has been written.
struct KeptModel {
  std::string path;
  std::uint64_t round = 0;
  ModelScore score;
};

}  // namespace signet
