#pragma once

// A night's result is that of the whole log, in which a recent change is diluted. A board therefore
// also looks at the end of its log. What it finds there begins no hold.

#include "agent/model/model_choice.hpp"
#include "agent/model/stored_model.hpp"

namespace signet {

class Dataset;

struct NewestLook {
  NewestRows found = {};
  Metadata keys = {};  ///< for the model's file, if the board takes it
};

/// NewestRows::dead_columns of the model in use at the start of a run, which may offer no other.
/// None for a model with a watcher, and if the data cannot be read.
std::optional<std::vector<std::string>> present_dead_columns(const Job& job,
                                                             const ModelCard& in_use,
                                                             const LoadSamples& load);

/// Looks at `model`, which is in use after the decision on `candidate`, and has the result `score`
/// on the held-out samples of `data`. `before` is the model of the same task that was in use until
/// then, or null. Finds nothing for faults and anomalies, whose watcher reports at once.
NewestLook look_at_newest_rows(const Candidate& candidate, const TrainedModel& model,
                               const ModelScore& score, const Dataset& data,
                               const ModelLabels* before);

}  // namespace signet
