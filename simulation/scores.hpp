#pragma once

#include <span>
#include <vector>

#include "coordinator/round/evaluation/holdout_result.hpp"
#include "core/job/job.hpp"
#include "core/predict/evaluation/quality.hpp"
#include "simulation/boards.hpp"

namespace signet {

/// Results of models that were not trained by votes, or that no agent has evaluated. They are
/// measured as agents measure, and combined as a coordinator combines.
class HeldOutScorer {
 public:
  /// job.model must be valid. Both must outlive this object.
  HeldOutScorer(const Job& job, const ReadyFleet& fleet) : job_(job), fleet_(fleet) {}

  /// Adds the result of a model on the held-out samples of a board, if it has any. The model
  /// expects its inputs with `normalisation`.
  void add(std::size_t board, std::span<const float> parameters,
           const Normalisation& normalisation);

  const BoardHoldouts& boards() const { return boards_; }
  /// The result of all boards, without warnings; empty if none has a result.
  Quality quality() const;

 private:
  const Job& job_;
  const ReadyFleet& fleet_;
  BoardHoldouts boards_;
};

}  // namespace signet
