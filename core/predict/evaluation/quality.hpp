#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/model_score.hpp"
#include "core/data/settings/spec.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/model/spec.hpp"

namespace signet {

class Dataset;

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

/// The results of a classifier by class; empty without labels.
struct ClassResults {
  std::vector<ClassCounts> classes = {};
  /// [label][predicted]; empty with more than kConfusedClassesMax classes.
  std::vector<std::vector<std::uint64_t>> confusion = {};
};

/// True for a class with less than a fifth of the samples of the most frequent one.
inline bool is_rare(std::uint64_t samples, std::uint64_t most) {
  return 5 * samples < most;
}

struct RareClass {
  std::string name;
  std::uint64_t samples = 0;
  double recall = 0;
  std::optional<double> precision;  ///< none if it was never predicted, or if that is not known
};

/// The class that a model finds least often.
struct WeakestClass {
  std::string name = {};
  std::optional<double> recall = {};  ///< none: no class was measured
  bool on_trained_rows = false;       ///< too few of its samples were held out
  std::uint64_t boards = 0;           ///< that have measured it; 0: test data, or not known
  /// Every class has a recall of 100 % on the held-out samples of several boards.
  bool all_are_found = false;
};

/// How often a classifier gives another answer for a sample of the normal class.
struct FalseAlarms {
  std::string normal_class = {};
  std::optional<double> in_1000 = {};  ///< none: no class is the normal one, or it was not measured
  std::uint64_t samples = 0;           ///< of that class, which the model has not trained on

  /// Their number among the samples. It is rounded if boards have weights, but never to 0.
  std::uint64_t count() const;
};

/// The verdicts of the boards, each against its own trivial answer.
struct BoardVerdicts {
  std::uint64_t judged = 0;   ///< boards whose trivial answer has an error
  std::uint64_t better = 0;   ///< of those
  std::uint64_t unclear = 0;  ///< see is_lead_unclear()

  bool half_are_better() const { return better > 0 && 2 * better >= judged; }
};

/// The result of a model, and the figures that show whether it is any good. docs/formats.md has the
/// keys of its JSON object; nullopt and "" mean unknown. Texts are printable.
struct Quality {
  std::uint64_t round = 0;  ///< of the evaluated model
  ModelScore score;
  std::uint64_t samples = 0;         ///< that were evaluated
  std::uint64_t boards = 0;          ///< that evaluated their held-out samples; 0: test data
  std::vector<std::string> targets;  ///< see error_units()
  std::string trivial_answer;        ///< the best answer without a model, such as "always 'no'"
  ModelScore trivial;
  std::vector<RareClass> rare_classes;  ///< the ten with the lowest recall
  std::optional<double> mean_recall;    ///< over the classes that have samples
  std::uint64_t classes = 0;            ///< number of those
  std::string worst_board;              ///< of two or more that evaluated the model
  ModelScore worst;
  /// The held-out result of the boards' own models, of which `adapted_boards` are adapted.
  ModelScore adapted;
  std::uint64_t adapted_boards = 0;
  ModelScore start;  ///< of model.start on the test data, or of a continued model
  std::optional<double> start_train_loss;  ///< of the first round
  std::vector<std::string> warnings;       ///< sentences with a remedy
  BoardVerdicts by_board, adapted_by_board;
  std::vector<std::string> far_boards;  ///< see HoldoutResult
  bool is_earlier = false;              ///< the model is not the last one, but the best of its run
  bool is_of_network = false;  ///< `predict` may blend these forecasts with the trivial answer
  std::vector<std::string> untested_classes;  ///< the first ten without held-out samples
  bool loss_has_risen = false;  ///< the training loss is well above that of the first round
  WeakestClass weakest;
  FalseAlarms false_alarms;
  std::vector<std::string> new_classes;  ///< the first ten that the job's last good run lacked
  bool is_of_faults = false;  ///< its job has data.normal_class, so an accuracy says little
  std::optional<double> end_train_loss;  ///< the mean of the last ten rounds

  /// True if a model that always gives the same answer would be perfect on the held-out samples.
  bool is_untested() const { return boards > 0 && classes == 1; }
};

/// A result from before a restart may have the warning already.
void add_warning_once(std::string text, Quality& quality);

/// The result of an earlier model of the same run, of which only the score is known.
Quality earlier_quality(const Quality& last, std::uint64_t round, const ModelScore& score);

/// The names of the targets of a regression; else empty.
std::vector<std::string> error_units(const ModelSpec& model, const DataSpec& data);

/// Sets the trivial answer and the rare classes of a classifier. Labels without a name have their
/// number.
void add_classes(std::span<const ClassCounts> classes, std::span<const std::string> names,
                 Quality& quality);
/// Makes the mean recall the balanced accuracy, by which the result is then judged.
void judge_balanced(Quality& quality);
/// The samples, or with a balanced accuracy their balanced_samples().
std::uint64_t judged_samples(const Quality& quality);
/// Sets the trivial answer for the targets of `data`, if it has any, and returns it.
std::optional<TrivialRegression> add_trivial_regression(const Dataset& data, LossKind loss,
                                                        Quality& quality);
inline constexpr const char* kTrivialReconstruction = "the mean of each input";

}  // namespace signet
