#pragma once

// Gathers the evidence for a decision between two models.

#include <optional>
#include <string>

#include "agent/model/decision.hpp"
#include "agent/model/own_candidate.hpp"
#include "agent/model/stored_model.hpp"

namespace signet {

/// The new model and the one in use, with the files and data that measuring them needs.
struct ModelPair {
  const Candidate& candidate;
  const OwnCandidate& own;
  const std::optional<StoredModel>& in_use;
  const BoardModels& files;
  const LoadSamples& load;
  InputFit fit = InputFit::Unknown;  ///< of the candidate, if the board cannot train on its data
};

/// The evidence, and what explains it to a user. Scores are empty with too few held-out samples.
struct Measurement {
  Evidence evidence;
  ModelScore compared, old_compared;  ///< on the classes that both models have
  ModelScore score, old_score;        ///< on all classes
  std::string doubt;                  ///< see doubt_of_learning()
  std::string why_not_compared;       ///< "" if nobody would expect a comparison
};

/// Measures both models, or the reference copies of adapted ones, on held-out samples. In a job
/// with periods, it compares the models themselves on all normal samples.
Measurement measure_models(const ModelPair& pair);

struct PresentScore {
  ModelScore score = {};  ///< empty with too few samples
  std::optional<bool> loses_to_trivial = {};
};

/// The result of the model in use on the samples that `job` now holds out, and that the model has
/// not trained on. None if the job's samples have other inputs or targets than the model.
std::optional<PresentScore> present_score(const Job& job, const StoredModel& in_use,
                                          const BoardModels& files, const LoadSamples& load);

}  // namespace signet
