// A run draws only some ten thousand samples on a board. In months of log, it would hardly ever see
// a fault of half an hour, so the samples of very rare classes are repeated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// How often a pass over the data has each sample of a class, given the samples of each class.
///
/// A class with at most 1/64 of the largest one's samples is repeated until it has about 1/32 of
/// them. It counts as at least ten samples, so that one mistyped label does not enter every batch.
/// Repeats fill at most a quarter of the pass.
std::vector<std::uint64_t> class_repeats(std::span<const std::uint64_t> samples);

/// True if class_repeats() repeats such a class beside the `largest` one.
bool is_very_rare(std::uint64_t samples, std::uint64_t largest);

struct TrainingDraws {
  std::vector<std::uint32_t> samples;  ///< for a Sampler; empty: each sample once
  /// [classes]: all samples of each class, times its repeats. This is the imbalance that is left.
  std::vector<std::uint64_t> class_sizes;
};

/// Adds the repeats to the `training` samples, of which none means all. `labels` are those of all
/// samples, and are below `classes`. Without labels, nothing is repeated.
TrainingDraws training_draws(std::span<const std::int32_t> labels, std::size_t classes,
                             std::vector<std::uint32_t> training);

}  // namespace signet
