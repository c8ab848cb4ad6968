// A model is a network and a card, which describes the network's inputs and outputs. A Predictor
// fills in missing inputs, clips wild ones (those far outside the training data), normalises them,
// and converts the outputs to the user's units. It keeps no history: AnswerStream adds what needs
// earlier rows, such as alarms, intervals, and the blend of a forecast with the trivial answer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/data/derived/changes.hpp"
#include "core/input/trained_inputs.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/predict/readings.hpp"

namespace signet {

class Dataset;

enum class AlarmPhase { Off, Start, On, End };
const char* to_string(AlarmPhase phase);

/// What Alarms has made of a sample's score.
struct AlarmState {
  double threshold = 0;
  bool is_anomaly = false;
  AlarmPhase phase = AlarmPhase::Off;
  std::vector<std::string> causes = {};  ///< the user's columns, the most different one first
};

/// Where the value of a forecast comes from.
enum class ForecastSource : std::uint8_t { Model, Blend, LastValue, Yesterday };
const char* to_string(ForecastSource source);
inline bool is_trivial(ForecastSource source) {
  return source >= ForecastSource::LastValue;
}

/// The rule of alarms.probability.
struct FaultThreshold {
  std::size_t normal_class = 0;
  double probability = 0;
};
/// None unless the model names faults.
std::optional<FaultThreshold> fault_threshold(const ModelCard& card,
                                              std::optional<double> probability);

/// Predictions for some samples.
struct Predictions {
  std::size_t samples = 0;
  /// [samples, outputs]. For a classifier, the probabilities of the classes; for a regression, the
  /// targets in their own units, step after step; for a reconstruction, the normalised input as the
  /// model expects it.
  std::vector<float> outputs;
  /// For a reconstruction: the mean squared error of each sample over its normalised inputs (the
  /// training loss) or its score by the model's baseline, and the column with the largest part.
  std::vector<double> errors;
  std::vector<std::size_t> most_different;
  std::vector<float> column_parts;  ///< with running inputs: [samples, columns]
  std::vector<AlarmState> alarms;   ///< empty until Alarms sets them
  /// For a forecast of changes, [samples, outputs]: the last values, and what the outputs come
  /// from; see ForecastFallback.
  std::vector<float> last_values;
  std::vector<ForecastSource> sources;
  /// The same: the values at the same time on earlier days, or the last value if they are unknown.
  std::vector<float> yesterday, last_week;
  std::vector<float> low, high;     ///< [samples, outputs]; empty until Intervals sets them
  std::size_t trivial_samples = 0;  ///< those with a source that is_trivial()
  std::vector<float> readings;      ///< [samples, reading_columns()], as the inputs have them
  std::optional<FaultThreshold> fault_threshold;  ///< see class_of()

  std::span<const float> readings_of(std::size_t sample) const {
    const std::size_t width = readings.size() / samples;
    return std::span(readings).subspan(sample * width, width);
  }
};

/// Applies a model's network to data in their original units; see also AnswerStream. Use one object
/// per thread.
class Predictor {
 public:
  explicit Predictor(TrainedModel model);

  const ModelCard& card() const { return model_.card; }
  TrainedModel release() && { return std::move(model_); }
  std::size_t outputs_count() const { return model_.network.outputs_count(); }

  /// Predicts samples [first, first + count) of `data`, which must exist and have the features of
  /// the model in its order. The returned reference is valid until the next call.
  const Predictions& predict(const Dataset& data, std::size_t first, std::size_t count);

  /// The normalised inputs of the last predicted samples.
  const std::vector<float>& inputs() const { return features_; }

  /// The loss of the last predicted samples; `answers` has their labels or targets.
  Judgement judge(BatchView answers);

  /// Recommended limit of samples per call, for memory and caches.
  std::size_t samples_at_once() const;

 private:
  template <typename T>
  void normalise(const T* raw, std::size_t count);
  float clipped(std::size_t input, float value) const {
    return ranges_.empty() ? value : ranges_[input].clipped(value);
  }
  void measure_errors();
  void add_column_parts(std::span<const double> parts);
  template <typename T>
  void add_trivial_answers(const T* sample);

  TrainedModel model_;
  std::vector<float> scale_, filler_;   // reciprocal deviations; replacements of missing values
  std::vector<TrainedRange> ranges_;    // see input_limits()
  std::vector<float> features_;         // normalised
  std::vector<std::size_t> column_of_;  // each running input
  std::vector<EarlierInputs> earlier_;  // of each output of a forecast of changes
  std::vector<ReadingColumn> reading_columns_;
  RowBuffer buffer_;  // for samples from a file
  Predictions predictions_;
};

/// The settings with which data are read for a model: its columns and classes, in its order.
DataSpec input_settings(const ModelCard& card);

/// Raises negative `values`, [..., targets], to 0 for the targets of ModelCard::rests_at_zero.
void keep_above_zero(const std::vector<bool>& rests_at_zero, std::span<float> values);

/// Errors of a reconstruction on all samples of `data`.
std::vector<double> errors_on(Predictor& predictor, const Dataset& data);

/// A classifier's answer: its most probable class. With a fault_threshold, it is the most probable
/// fault if all faults together reach that, and otherwise the normal class.
std::size_t class_of(const Predictions& predictions, std::size_t sample);

}  // namespace signet
