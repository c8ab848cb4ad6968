// Compares two models on samples of a board. No I/O.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

class Dataset;

/// A comparison on fewer held-out samples than this shows next to nothing.
inline constexpr std::size_t kComparedSamplesMin = 20;

/// The samples to compare on: those that `share` holds out, or all if it is 0. Large sets are
/// thinned evenly. Their number is a multiple of kGroupMin, as in all results that leave a board.
std::vector<std::size_t> samples_to_compare(const Dataset& data, double share);

/// The errors of a model on some samples.
struct SampleErrors {
  /// For each sample: 1 for a wrong class, or the mean absolute error of the targets, or the mean
  /// squared error of a reconstruction. It is infinite instead of NaN.
  std::vector<double> errors;
  ModelScore score;  ///< accuracy, mean_error or loss
  /// Only of a classifier: the squared errors of its probabilities, which vary less by chance.
  std::vector<double> brier_scores = {};

  double mean() const;
};

/// How errors are measured, so that those of two models can be compared.
struct ErrorScale {
  const ModelCard& units;  ///< the model whose deviations are the units of targets and inputs
  bool balances_classes = false;  ///< each class has the same weight
};

/// Columns and classes of `data` are matched with those of the model by name. A class that the
/// model lacks counts as an error. Fails with Mismatch if the model cannot be applied to the data,
/// and with Corrupt if they cannot be read.
Result<SampleErrors> sample_errors(const ModelCard& card, std::span<const float> parameters,
                                   const Dataset& data, std::span<const std::size_t> samples,
                                   const ErrorScale& scale);

enum class Standing { Worse, Alike, Better };

/// Compares `offered` with `in_use` by a one-sided test at the level of 5 %. `paired`: both are
/// errors on the same samples. Twice the mean error is worse in any case, except for classifiers,
/// because the test does not notice a few huge errors. A classifier with more errors is also worse
/// if the test shows that for its Brier scores. Other models that it finds alike are worse if a
/// sign test at the level of 1 % shows it.
Standing standing_of(const SampleErrors& offered, const SampleErrors& in_use, bool paired);

/// Compares the results of two runs, whose samples may differ. Worse means a fifth more error.
/// Alike also if one of them is not known.
Standing standing_of(const ModelScore& offered, const ModelScore& in_use);

/// True if both models give the same kind of answer, such as the same target an hour ahead.
bool have_same_task(const ModelCard& a, const ModelCard& b);
/// True if both models read the same samples from the same files.
bool have_same_inputs(const ModelCard& a, const ModelCard& b);

}  // namespace signet
