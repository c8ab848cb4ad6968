#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "core/data/dataset.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "simulation/boards.hpp"
#include "simulation/trace.hpp"

namespace signet {

/// The result of a model on some samples, as sums. Figures are none without samples.
struct SampleScore {
  LossKind kind = LossKind::SoftmaxCrossEntropy;
  std::uint64_t samples = 0, correct = 0;
  double loss_sum = 0;
  double error_sum = 0;  ///< of each sample's mean absolute error, in the units of the targets

  void add(const SampleScore& other);
  std::optional<double> accuracy() const;  ///< only of a classifier
  std::optional<double> loss() const;
  std::optional<double> mean_error() const;  ///< only of a regression
};

/// Samples with the normalisation that a model expects of them.
struct ScoredSamples {
  const Dataset& data;
  std::span<const std::uint32_t> indices;
  const Normalisation& normalisation;
};

/// Scores the models of one job. Not thread-safe.
class Scorer {
 public:
  /// job.model must be valid.
  explicit Scorer(const Job& job);

  SampleScore score(std::span<const float> parameters, const ScoredSamples& samples);
  /// Scores each board's own model on its held-out samples, and adds the scores.
  SampleScore score_held_out(const FinalModel& model, const ReadyFleet& fleet);
  /// `test` must have the order of the model's columns and classes.
  SampleScore score_test(const FinalModel& model, const Dataset& test);

  /// Scores the best answer without a model: the most frequent class among the samples, the answer
  /// of trivial_regression(), or the mean of the normalisation as a reconstruction.
  SampleScore score_trivial(const ScoredSamples& samples);
  SampleScore score_trivial_test(const Dataset& test, const Normalisation& run);

 private:
  Normalisation test_normalisation(const Dataset& test, const Normalisation& run) const;
  template <typename Visit>
  void for_each_batch(const ScoredSamples& samples, Visit visit);

  const Job& job_;
  Network network_;
  Batch batch_;
};

}  // namespace signet
