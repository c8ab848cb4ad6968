// The coordinator computes no gradients. It needs the model only to read a run's starting values
// (`given_model.hpp`), and to *evaluate* the parameters on test data, if it was given any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

struct TestResult {
  Quality quality;  ///< without warnings
  ClassResults by_class = {};
};

/// Evaluates parameters on the test data, in batches. Not thread-safe; reused for all evaluations.
class Evaluator {
 public:
  /// Samples per batch, and its limit in bytes; a larger sample is a batch of its own.
  static constexpr std::size_t kBatch = 200, kBatchBytes = std::size_t{4} << 20;

  /// Fails like Network::create().
  static Result<Evaluator> create(const ModelSpec& spec, Dataset test);
  /// If normalises_on_boards(), the test data count as one more board.
  static Result<Evaluator> create(const Job& job, Dataset test);

  const Dataset& data() const { return test_; }
  const DataNotes& notes() const { return test_.notes(); }
  /// Reorders the columns and classes of the test data to those of the run. Fails like
  /// Dataset::align().
  Status align(const Normalisation& normalisation) { return test_.align(normalisation); }

  /// Aligns the data first, which must succeed.
  Judgement judge(std::span<const float> parameters, const Normalisation& normalisation);
  /// judge(), with the trivial answer and the results by class.
  TestResult test(std::span<const float> parameters, const Normalisation& normalisation);
  /// Limit of the memory that judge() allocates and keeps.
  std::uint64_t working_bytes() const;

 private:
  std::size_t batch_size() const;
  Normalisation scales_for(const Normalisation& run) const;

  Evaluator(Network network, LossKind loss, Dataset test)
      : network_(std::move(network)), loss_(loss), test_(std::move(test)) {}

  Network network_;
  LossKind loss_;
  Dataset test_;
  std::vector<std::string> class_names_;    // of the job
  std::optional<DataSummary> own_figures_;  // replace those of the run
  Batch batch_;
  ClassResults by_class_;  // of the last judge()
};

}  // namespace signet
