// Keeps models of noise off a board. The coordinator of a private run cannot tell them from others,
// and never learns these results.
#pragma once

#include <string>
#include <vector>

#include "agent/model/own_candidate.hpp"

namespace signet {

/// Why a board with these data does not keep the model of a private run; "" if it does. `data` is
/// null if they cannot be used. With too few samples for a comparison, it keeps the model.
std::string doubt_of_learning(const ModelCard& card, const std::vector<float>& parameters,
                              const Dataset* data);

/// The same for a candidate of any job. A result on test data counts in place of the board's data,
/// unless these are such that the board votes on noise.
std::string doubt_of_learning(const Candidate& candidate, const OwnCandidate& own);

}  // namespace signet
