#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/model/network.hpp"

namespace signet {

/// Evaluates parameters on the test data, in batches. Not thread-safe; reused for all evaluations.
class Evaluator {
 public:
  /// Samples per batch, and its limit in bytes; a larger sample is a batch of its own.
  static constexpr std::size_t kBatch = 200, kBatchBytes = std::size_t{4} << 20;

  /// Fails like Network::create().
  static Result<Evaluator> create(const ModelSpec& spec, Dataset test);

  const Dataset& data() const { return test_; }
  const DataNotes& notes() const { return test_.notes(); }
  /// Reorders the columns and classes of the test data to those of the run. Fails like
  /// Dataset::align().
  Status align(const Normalisation& normalisation) { return test_.align(normalisation); }

  /// Aligns the data first, which must succeed.
  Judgement judge(std::span<const float> parameters, const Normalisation& normalisation);
  /// Limit of the memory that judge() allocates and keeps.
  std::uint64_t working_bytes() const;

 private:
  std::size_t batch_size() const;

  Evaluator(Network network, Dataset test) : network_(std::move(network)), test_(std::move(test)) {}

  Network network_;
  Dataset test_;
  Batch batch_;
};

}  // namespace signet
