#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/base/result.hpp"
#include "core/data/holdout/stretches.hpp"

namespace signet {

class Dataset;

/// The samples that a board trains on, and those that it holds out to evaluate models.
struct HoldoutSplit {
  /// Indices in ascending order. If no sample is held out, both are empty and all samples are used
  /// for training. Windows with rows of both parts belong to neither.
  std::vector<std::uint32_t> training, held;
};

/// Holds out each sample with probability `share`, by a hash of its features before normalisation.
/// The choice does not change after restarts, in other runs or when rows are added, and equal
/// samples are treated equally on all boards. Of consecutive rows, whole sections are held out. Of
/// a forecast, the newest samples are: new rows move the limit forwards, so that no sample is held
/// out after it was used for training. With data.stretch, see held_by_stretches(). The clips
/// of a recording stay together. A sample that a
/// period marks is always trained on. If all samples would be held out, none is.
HoldoutSplit split_holdout(const Dataset& data, double share);

/// If split_holdout() holds out less than half or more than twice `share` of the samples: their
/// number, the cause and a remedy. Otherwise "".
std::string holdout_warning(const Dataset& data, double share);

/// Limits of the number of classes, for counts per class and for the confusion matrix.
inline constexpr std::size_t kCountedClassesMax = 4096, kConfusedClassesMax = 32;

/// Result of a model on held-out samples, as sums.
struct HoldoutSums {
  std::uint64_t samples = 0;
  std::uint64_t correct = 0;  ///< 0 if the loss has no accuracy
  double loss_sum = 0;        ///< in the unit of the training loss; infinite instead of NaN
  /// [classes]; empty without classes, or with more than kCountedClassesMax.
  std::vector<std::uint32_t> class_samples, class_correct;
  /// [label, found]; empty with more than kConfusedClassesMax classes. Does not count samples for
  /// which the model found no class.
  std::vector<std::uint32_t> confusion;
  /// The result of the trivial answer on all evaluated samples (trivial_answer.hpp). Empty for a
  /// classifier, whose trivial answer follows from class_samples. Earlier versions send less.
  ModelScore trivial = {};
  /// For a reconstruction: the number of samples in each range of errors (error_counts.hpp). Empty
  /// from earlier versions.
  std::vector<std::uint32_t> error_counts = {};
  /// The sum of a regression's absolute errors. Earlier versions and external models send none.
  std::optional<double> error_sum = {};
  /// [classes]: samples from all rows of each class, trained or not, and how many of them the model
  /// has recognised. Empty from earlier versions.
  std::vector<std::uint32_t> recall_samples = {}, recall_correct = {};
  /// The errors of single stretches stay on the board, which only sends is_lead_unclear() of them.
  ErrorsByStretch stretches = {};
  bool lead_is_unclear = false;

  /// Allocates the counts for `classes`; 0 for a loss without classes.
  void count_classes(std::size_t classes);
  /// Counts a sample of class `label` for which the model found the class `found`; -1: none.
  void count(std::int32_t label, std::int32_t found);
  /// Adds the sums of other samples with the same classes.
  void add(const HoldoutSums& other);

  bool operator==(const HoldoutSums&) const = default;
};

/// Checks the consistency of received sums. Fails with Malformed.
Status check_sums(const HoldoutSums& sums);

}  // namespace signet
