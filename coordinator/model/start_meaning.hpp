#pragma once

#include <string>
#include <vector>

#include "coordinator/round/admission/start_terms.hpp"
#include "core/job/job.hpp"
#include "core/model/file/model_card.hpp"
#include "core/model/file/starting_point.hpp"

namespace signet {

/// Finds the terms that a run keeps of the starting model with this card, and moves the rows of the
/// last layer in `start` to the job's order of classes or targets. Appends to `warnings`.
StartTerms match_start(const Job& job, const std::vector<ParameterBlock>& blocks,
                       const ModelCard& card, StartingPoint& start,
                       std::vector<std::string>& warnings);

}  // namespace signet
