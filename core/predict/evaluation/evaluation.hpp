#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/predict/evaluation/alarm_counts.hpp"
#include "core/predict/evaluation/quality.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

class Dataset;

/// Errors of one target in its own units, over all steps of a curve.
struct TargetErrors {
  double mean = 0;  ///< mean of the absolute errors
  double root_mean_square = 0;
  double worst = 0;              ///< largest absolute error
  std::size_t worst_sample = 0;  ///< index of that sample, from 0
  double explained = 0;          ///< R^2: 1 is perfect, 0 no better than the mean of the targets
};

/// The mean absolute errors of one output of a regression, and of its best trivial answer.
struct OutputErrors {
  double mean = 0, trivial_mean = 0;
  TrivialRule::Kind trivial = TrivialRule::Kind::Constant;
};

/// Counts the true values that had an interval, and those within it.
struct IntervalCounts {
  double coverage = 0;  ///< the share that was asked for
  std::uint64_t values = 0, inside = 0;
  double width_sum = 0;
};

/// The file or folder with the lowest accuracy, or without classes the highest error.
struct WorstPart {
  std::string path;
  std::size_t samples = 0;
  ModelScore score;
};

/// The samples from the period that the model was trained on, and the result without them.
struct TrainedPart {
  std::uint64_t samples = 0;
  Quality others = {};
};

struct Evaluation {
  std::vector<ClassCounts> classes;
  std::map<std::pair<std::size_t, std::size_t>, std::uint64_t> confusion;  ///< (label, predicted)
  std::vector<TargetErrors> targets;
  std::vector<OutputErrors> outputs;  ///< [steps, targets]
  /// Errors of a reconstruction per sample, in ascending order.
  std::vector<double> errors;
  Quality quality;
  std::optional<WorstPart> worst;           ///< see find_worst_part(); evaluate() does not set it
  std::optional<AlarmCounts> alarms;        ///< see count_alarms(); evaluate() does not set them
  std::optional<IntervalCounts> intervals;  ///< see past_answers(); the same
  std::optional<TrainedPart> trained;       ///< see add_trained_part(); the same
};

/// Evaluates a model on data with labels or targets. Fails with Mismatch if the data have none that
/// the loss needs, or other features than the model.
Result<Evaluation> evaluate(TrainedModel model, const Dataset& data);
/// `forecasts` are from past_forecasts(). Unless they are empty, they replace the network's
/// outputs.
Result<Evaluation> evaluate(Predictor& predictor, const Dataset& data,
                            std::span<const float> forecasts = {});

}  // namespace signet
