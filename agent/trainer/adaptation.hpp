#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/job/job.hpp"

namespace signet {

class Dataset;

/// Returns true if the result of a long computation is no longer needed. May be empty.
using Cancelled = std::function<bool()>;

/// The samples of a board, in the run's order of columns and classes.
struct OwnSamples {
  const Dataset& data;
  const Normalisation& normalisation;
};

/// Fails with Mismatch, naming the reason, if a board with these data keeps the shared model. A
/// classifier needs 10 samples of every class, because it would forget the others.
Status check_adaptation(const Job& job, const Dataset& data);

/// Trains a copy of `shared` ([dimension] of job.model) on all samples: 32 passes, or four for a
/// forecast, but at most 300 steps of Adam with batches of 64. Frozen and local layers stay as they
/// are, and so do all but the last layer of a classifier. A small site adapts a forecast in its
/// own scale (own_scale.hpp). The same arguments give the same bits on one machine.
///
/// Fails like check_adaptation(); with Corrupt if the samples cannot be read, or if the copy is not
/// finite or fits them clearly worse than `shared`; and with Unavailable if it was cancelled.
///
/// Memory: 4 d floats, 16 batches, and the scratch of a network.
Result<std::vector<float>> adapt(const Job& job, std::span<const float> shared,
                                 const OwnSamples& samples, const Cancelled& cancelled = {});

/// Like adapt(), without the samples that the job holds out.
Result<std::vector<float>> adapt_without_held_out(const Job& job, std::span<const float> shared,
                                                  const OwnSamples& samples,
                                                  const Cancelled& cancelled = {});

/// Estimates the result of adapt() on new samples: judges the copy of adapt_without_held_out() on
/// `held`, which must be among the held-out samples. Has no samples if that fails.
HoldoutSums measure_adaptation(const Job& job, std::span<const float> shared,
                               const OwnSamples& samples, std::span<const std::uint32_t> held,
                               const Cancelled& cancelled = {});

}  // namespace signet
