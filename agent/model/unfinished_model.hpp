#pragma once

#include <memory>
#include <string>

#include "agent/trainer/trainer.hpp"
#include "core/base/result.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

/// Up to 0.11, a board put the shared model of a first run into use before it adapted that. This
/// key of such a file has the text of the job, so that the adaptation needs no coordinator.
inline constexpr const char* kJobToAdaptKey = "job_to_adapt";

/// True if a run of `job` gives such a model.
bool is_model_of(const Job& job, const ModelCard& card);

/// Gives the trainer the model's normalisation, and its order of columns and classes. Fails with
/// Mismatch if the board's data do not fit; they may have changed since the run.
Status use_scales_of(const ModelCard& card, const Job& job, Trainer& trainer);

/// A file with that key, and all that its adaptation needs.
struct UnfinishedModel {
  Job job;
  TrainedModel shared;
  std::shared_ptr<const Trainer> trainer;  ///< its data have the model's order
};

/// Reads the file, and loads the board's data for `job_text`. Fails if one of them cannot be read,
/// and with Mismatch if they do not fit each other.
Result<UnfinishedModel> load_unfinished(const std::string& path, const std::string& job_text,
                                        const std::string& agent_name,
                                        const TrainerFactory& make_trainer);

}  // namespace signet
