#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/data/dataset.hpp"

namespace signet {

/// Number of samples of a class, of its predictions, and of those that were correct.
struct ClassCounts {
  std::uint64_t samples = 0, predicted = 0, correct = 0;

  /// Correct predictions divided by the samples or predictions of the class; 0 if there are none.
  double recall() const { return share(correct, samples); }
  double precision() const { return share(correct, predicted); }

 private:
  static double share(std::uint64_t part, std::uint64_t all) {
    return all == 0 ? 0 : static_cast<double>(part) / static_cast<double>(all);
  }
};

/// A class with less than a fifth of the samples of the most frequent one.
struct RareClass {
  std::string name;
  std::uint64_t samples = 0;
  double recall = 0;
  std::optional<double> precision;  ///< none if it was never predicted, or if that is not known
};

/// The result of a model, and the figures that show whether it is any good. Fields are keys of JSON
/// objects (docs/json.md); nullopt and "" mean unknown. Texts are printable.
struct Quality {
  std::uint64_t round = 0;  ///< of the evaluated model
  std::optional<double> accuracy, loss;
  std::string trivial;  ///< the best answer without a model, such as "always 'no'"
  std::optional<double> trivial_accuracy, trivial_loss;
  std::vector<RareClass> rare_classes;  ///< the ten with the lowest recall
  std::optional<double> mean_recall;    ///< over the classes that have samples
  std::uint64_t classes = 0;            ///< number of those
  std::string worst_board;              ///< of two or more that evaluated the model
  std::optional<double> worst_accuracy, worst_loss;
  std::optional<double> start_accuracy, start_loss;  ///< of model.start, on the test data
  std::optional<double> start_train_loss;            ///< of the first round
  std::vector<std::string> warnings;                 ///< sentences with a remedy
};

/// Sets the trivial answer and the rare classes of a classifier. `name` names a label.
void add_classes(std::span<const ClassCounts> classes,
                 const std::function<std::string(std::size_t)>& name, Quality& quality);
/// Sets the trivial answer for the targets of `data`, if it has any.
void add_trivial_regression(const Dataset& data, Quality& quality);

/// Adds a warning if the result is no better than the trivial answer, and one if it is clearly
/// worse than that of the starting model.
void add_warnings(Quality& quality);

}  // namespace signet
