#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "core/predict/quality.hpp"

namespace signet {

/// Evaluates parameters on the test data, in batches. Not thread-safe; reused for all evaluations.
class Evaluator {
 public:
  /// Samples per batch, and its limit in bytes; a larger sample is a batch of its own.
  static constexpr std::size_t kBatch = 200, kBatchBytes = std::size_t{4} << 20;

  /// Fails like Network::create().
  static Result<Evaluator> create(const ModelSpec& spec, Dataset test);
  /// With data.normalise = "board", the test data count as one more board.
  static Result<Evaluator> create(const Job& job, Dataset test);

  const Dataset& data() const { return test_; }
  const DataNotes& notes() const { return test_.notes(); }
  /// Reorders the columns and classes of the test data to those of the run. Fails like
  /// Dataset::align().
  Status align(const Normalisation& normalisation) { return test_.align(normalisation); }

  /// Aligns the data first, which must succeed.
  Judgement judge(std::span<const float> parameters, const Normalisation& normalisation);
  /// The result of the last judge(), with the trivial answer and rare classes. `classes` are the
  /// names of the labels, if they have some.
  Quality quality(const std::vector<std::string>& classes) const;
  /// The counts of each class in the last judge(); empty without labels.
  const std::vector<ClassCounts>& classes() const { return classes_; }
  /// [label][found], of the last judge(); empty with more than kConfusedClassesMax classes.
  const std::vector<std::vector<std::uint64_t>>& confusion() const { return confusion_; }
  /// Limit of the memory that judge() allocates and keeps.
  std::uint64_t working_bytes() const;

 private:
  std::size_t batch_size() const;

  Evaluator(Network network, Dataset test) : network_(std::move(network)), test_(std::move(test)) {}

  Network network_;
  Dataset test_;
  std::optional<DataSummary> own_figures_;  // replace those of the run
  Batch batch_;
  Judgement last_;
  std::vector<ClassCounts> classes_;  // of last_; empty without labels
  std::vector<std::vector<std::uint64_t>> confusion_;
};

}  // namespace signet
