#pragma once

#include <string>
#include <vector>

#include "coordinator/page/round_history.hpp"

namespace signet {

/// Progress of a training.
enum class Learning {
  Unknown,   ///< too few rounds with a loss
  Improves,  ///< the loss decreases
  Level,     ///< the loss has decreased and is constant now
  Fails,     ///< the loss has not decreased, or increases again
};
const char* to_string(Learning learning);

struct LearningVerdict {
  Learning state = Learning::Unknown;
  std::string text;  ///< explanation with the figures
};

/// Compares the mean training losses of the first tenth of the rounds, the last tenth, and the one
/// before it. `points` must be sorted.
LearningVerdict learning_of(const RoundHistory& history);

}  // namespace signet
