#pragma once

#include <cstdint>
#include <vector>

namespace signet {

class Dataset;
struct Job;

/// What a board's batches are made of. Votes, adaptation and the simulated baselines all use it.
struct BatchSource {
  std::vector<std::uint32_t> samples;     ///< see TrainingDraws
  std::vector<float> class_offsets = {};  ///< empty without training.balance_classes
};

/// `training` are the samples that are not held out; empty: all.
BatchSource batch_source(const Job& job, const Dataset& data, std::vector<std::uint32_t> training);

}  // namespace signet
