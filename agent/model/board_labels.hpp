// The keys that a board adds to its model files; docs/formats.md lists them.
#pragma once

#include <cstdint>
#include <optional>

#include "core/export/model_labels.hpp"
#include "core/job/job.hpp"

namespace signet {

/// The digest of the shared parameters, in a file that the board has checked or was offered. A file
/// without it is a run's own, or one that a release up to 0.11 has put into use without an offer.
inline constexpr const char* kOfferedKey = "offered_digest";
/// The run of an offered model, as `signet runs` names it.
inline constexpr const char* kRunNameKey = "run_name";

/// The keys of every file of this job.
Metadata board_labels(const Job& job);
/// evaluate.holdout of the file's job, or 0. None for files of earlier versions.
std::optional<double> holdout_of(const ModelLabels& file);
/// False for a model of sounds up to 0.11, which has trained on clips of every recording.
bool holds_out_recordings(const ModelLabels& file);
bool is_of_private_job(const ModelLabels& file);

/// The number of samples that the board had when it took the model.
void add_samples(std::uint64_t samples, Metadata& metadata);
std::optional<std::uint64_t> samples_of(const ModelLabels& file);

/// The result of the shared model in its run. It has keys of its own, because it is not the result
/// of the model in the file.
void add_run_score(const ModelScore& score, Metadata& metadata);

}  // namespace signet
