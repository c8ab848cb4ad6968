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

/// See NewestRows::dead_columns.
std::vector<std::string> dead_columns_at_end(const ModelCard& card, const Dataset& data);

/// Looks at `model`, which is in use after the decision on `candidate`, and has the result `score`
/// on the held-out samples of `data`. `before` is the model of the same task that was in use until
/// then, or null. Finds nothing for faults and anomalies, whose watcher reports at once.
NewestLook look_at_newest_rows(const Candidate& candidate, const TrainedModel& model,
                               const ModelScore& score, const Dataset& data,
                               const ModelLabels* before);

}  // namespace signet
