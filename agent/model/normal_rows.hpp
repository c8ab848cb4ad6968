#pragma once

// Keeps the faults in a board's log out of the training and the baseline of an anomaly model.

#include <cstdint>

#include "core/base/result.hpp"
#include "core/job/job.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

class Dataset;

struct LeftOut {
  std::uint32_t percent = 0;  ///< of the samples, rounded up
  bool lasts = false;         ///< a long episode reaches the end of the log
};

/// True if `model` has a baseline, and can score the samples of `job`.
bool can_find_episodes(const ModelCard& model, const Job& job);

/// `data` without the episodes that `model` flags. Fails with Cause::NoNormalRows if that leaves
/// 200 samples or fewer. If the columns have changed, nothing is left out, with a warning.
Result<Dataset> normal_rows(TrainedModel model, const Dataset& data, LeftOut& left_out);

}  // namespace signet
