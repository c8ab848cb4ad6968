#pragma once

// Keeps the faults in a board's log out of the training and the baseline of an anomaly model.

#include <cstddef>
#include <cstdint>

#include "agent/data/board_samples.hpp"
#include "agent/model/stored_model.hpp"
#include "core/base/result.hpp"
#include "core/job/job.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

/// How a board has come by the baseline of a model that it takes.
struct BaselineOrigin {
  std::size_t samples = 0;
  bool has_trained = false;             ///< in a run of the job
  const StoredModel* in_use = nullptr;  ///< the job's model that is replaced
};

/// A baseline of a new board's first rows would flag the rest of a normal day, and the board would
/// never learn that. Its model is therefore *provisional*: it raises alarms, but leaves nothing
/// out. This ends for good with a model that the board takes after it has trained, from over 200
/// samples or a day of them. If it never trains, that is its second model from as many and as long.
void mark_if_provisional(const BaselineOrigin& origin, const DataSpec& spec, Metadata& labels);
bool is_provisional(const StoredModel& file);

/// Stands for a model and its baseline, in BoardSamples::episodes_of.
std::string judge_key(const ModelLabels& file);

/// True if `model` has a baseline, and can score the samples of `job`.
bool can_find_episodes(const ModelCard& model, const Job& job);

/// `data` without the episodes that `model` flags, except for the rows of normal periods. Fails
/// with Cause::NoNormalRows if that leaves 200 samples or fewer. If the columns have changed,
/// nothing is left out, with a warning.
Result<Dataset> normal_rows(TrainedModel model, Dataset data, LeftOut& left_out);

}  // namespace signet
