// The keys that a board adds to its model files; docs/formats.md lists them.
#pragma once

#include <optional>

#include "core/export/model_labels.hpp"
#include "core/job/job.hpp"

namespace signet {

/// The digest of the shared parameters, in a file that the board has checked or was offered. A file
/// without it is the first model of its job, or one of an earlier version.
inline constexpr const char* kOfferedKey = "offered_digest";

/// The keys of every file of this job.
Metadata board_labels(const Job& job);
/// evaluate.holdout of the file's job, or 0. None for files of earlier versions.
std::optional<double> holdout_of(const ModelLabels& file);
bool is_of_private_job(const ModelLabels& file);

/// The share of the trivial answer's error that the model removed when the board took it; 0 unless
/// it was clearly better than that answer.
void add_skill(double skill, Metadata& metadata);
std::optional<double> skill_of(const ModelLabels& file);

/// The result of the shared model in its run. It has keys of its own, because it is not the result
/// of the model in the file.
void add_run_score(const ModelScore& score, Metadata& metadata);
ModelScore run_score_of(const ModelLabels& file);

}  // namespace signet
