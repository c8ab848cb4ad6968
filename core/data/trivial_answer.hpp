#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/data/summary.hpp"

namespace signet {

class Dataset;

// The best answers that need no model. The functions judge `samples` of `data`, or all samples if
// that list is empty.

/// An answer for one output.
struct TrivialRule {
  enum class Kind { Constant, LastValue, Yesterday, LastWeek };
  Kind kind = Kind::Constant;
  std::size_t column = 0;  ///< whose value is the answer; not for Constant

  bool operator==(const TrivialRule&) const = default;
};

struct TrivialRegression {
  std::vector<TrivialRule> rules;  ///< for each output, the one with the lowest absolute error
  ModelScore score;  ///< their mean error, and the lowest squared error of any rules as the loss
  std::vector<double> errors = {};   ///< the mean absolute error of each rule
  std::vector<double> medians = {};  ///< of each output

  ModelScore score_for(bool absolute_loss) const {
    return {.loss = absolute_loss ? score.mean_error : score.loss, .mean_error = score.mean_error};
  }
};

/// Tries a constant (the median for the absolute error, the mean for the squared one), for windows
/// also the last value of each column, and for forecasts also the target's value at the same time
/// yesterday and last week. The last value replaces a missing earlier one, and the constant a
/// missing last one. None if the data have no targets, or cannot be read.
std::optional<TrivialRegression> trivial_regression(const Dataset& data,
                                                    std::span<const std::uint32_t> samples = {});

/// The loss of a reconstruction that always answers with the mean of each input.
class TrivialReconstruction {
 public:
  /// `inputs` are normalised samples of `width` values each.
  void add(std::span<const float> inputs, std::size_t width);
  /// Empty without samples.
  ModelScore score() const;

 private:
  std::vector<double> means_;
  double samples_ = 0, squares_ = 0;
};
ModelScore trivial_reconstruction(const Dataset& data, const Normalisation& normalisation,
                                  std::span<const std::uint32_t> samples = {});

}  // namespace signet
