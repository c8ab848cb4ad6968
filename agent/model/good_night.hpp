// Spoiled rows make the old and the new model look equally bad. A board therefore saves the result
// with which it takes a model, and compares later nights with that one. Time repairs no rows, so
// it never ends such a *hold*.
#pragma once

#include <string>

#include "agent/model/decision.hpp"
#include "agent/model/model_choice.hpp"

namespace signet {

/// Adds the board's held-out result to the keys of a model that it takes.
void add_night_score(const ModelScore& score, Metadata& metadata);

/// The figure of a result by which nights are compared.
std::optional<double> night_error(const ModelScore& score);

/// That figure of the night on which the model was taken; none unless it is of the kind of `like`.
std::optional<double> saved_night_error(const ModelLabels& file, const ModelScore& like);

/// Sets the fields of `evidence` about nights, unless the candidate is exempt, or `in_use` has no
/// result of the same kind as the candidate's `score`.
void add_nights(const Candidate& candidate, const ModelScore& score, const ModelLabels& in_use,
                Evidence& evidence);

/// The reason for Decision::DeclineWorseNight. `figures` are those of both models on the same
/// samples.
std::string worse_night_text(const Evidence& evidence, const std::string& figures);

}  // namespace signet
