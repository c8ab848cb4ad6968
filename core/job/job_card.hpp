#pragma once

#include <span>
#include <vector>

#include "core/job/job.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// Describes the trained model, without normalisation and origin, which depend on the run.
ModelCard model_card(const Job& job);

/// The name of an output for which no class was gathered.
std::string unused_class_name(std::size_t output);

/// Adds the run's normalisation of inputs and targets, and the names of columns and classes.
void add_data(const Normalisation& scales, ModelCard& card);

/// The inverse of add_data().
Normalisation normalisation_of(const ModelCard& card);

/// Sets the rounds of training, and the epsilon that they have cost if there is a plan.
void add_rounds(std::uint64_t rounds, const std::optional<PrivacyPlan>& plan, ModelCard& card);

/// Moves the whitening into the first dense layer, so that the parameters of a run fit inputs that
/// are only normalised.
std::vector<float> fold_whitening(const ModelSpec& model, const Normalisation& run,
                                  std::span<const float> parameters);

}  // namespace signet
