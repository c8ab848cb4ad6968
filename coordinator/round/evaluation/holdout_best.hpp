#pragma once

#include <string>

#include "coordinator/round/evaluation/best_evaluation.hpp"
#include "coordinator/round/evaluation/holdout_result.hpp"
#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/model/spec.hpp"

namespace signet {

/// Finds the best model by the results of the boards. Boards join and leave, and some have more
/// difficult samples than others. Therefore, two models are compared by the boards that evaluated
/// both.
class HoldoutBest {
 public:
  enum class Verdict {
    Better,
    NotBetter,
    /// Fewer than half of the boards evaluated both models. The new one counts as the best from now
    /// on.
    Anew,
  };
  Verdict judge(LossKind loss, const BoardHoldouts& evaluated);

  /// The score includes all boards that evaluated the model, which may differ between models.
  const BestEvaluation& evaluation() const { return evaluation_; }
  /// Replaces the name of an agent.
  void rename(const std::string& from, const std::string& to);

  /// The state for a restart. restore() fails with Corrupt if the bytes are invalid.
  Bytes state() const;
  Status restore(ByteView state);

 private:
  BestEvaluation evaluation_;
  BoardHoldouts boards_;  // results for the best model, without classes
};

}  // namespace signet
