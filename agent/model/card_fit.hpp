// Whether a model's card fits a job and a board's data.
#pragma once

#include "agent/trainer/trainer.hpp"
#include "core/base/result.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// True if a run of `job` gives such a model.
bool is_model_of(const Job& job, const ModelCard& card);

/// Gives the trainer the model's normalisation, and its order of columns and classes. Fails with
/// Mismatch if the board's data do not fit; they may have changed since the run.
Status use_scales_of(const ModelCard& card, const Job& job, Trainer& trainer);

}  // namespace signet
