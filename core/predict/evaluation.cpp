#include "core/predict/evaluation.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string>
#include <utility>

#include "core/predict/prediction_text.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace evaluation_detail {

Status check_data(const ModelCard& card, const Dataset& data) {
  const auto mismatch = [](const std::string& text) { return Error{ErrorKind::Mismatch, text}; };
  if (data.size() == 0) return mismatch("the data have no samples");
  if (data.features_count() != card.inputs_count())
    return mismatch("the data have " + std::to_string(data.features_count()) +
                    " features per sample, the model " + std::to_string(card.inputs_count()));
  if (card.model.loss == LossKind::SoftmaxCrossEntropy && data.labels().empty())
    return mismatch("the data have no labels to compare with");
  if (card.model.loss == LossKind::MeanSquaredError && data.targets_count() != card.model.outputs)
    return mismatch("the data have " + std::to_string(data.targets_count()) +
                    " targets per sample, the model " + std::to_string(card.model.outputs));
  return {};
}

/// Sums of the errors of one target.
struct TargetSums {
  double absolute = 0, squares = 0, values = 0, value_squares = 0;
};

class Judge {
 public:
  Judge(Predictor& predictor, const Dataset& data) : data_(data), predictor_(predictor) {}

  Evaluation judge() {
    const ModelCard& card = predictor_.card();
    result_.samples = data_.size();
    if (card.model.loss == LossKind::SoftmaxCrossEntropy)
      result_.classes.resize(predictor_.outputs_count());
    if (card.model.loss == LossKind::MeanSquaredError) {
      result_.targets.resize(predictor_.outputs_count());
      sums_.resize(predictor_.outputs_count());
    }
    const std::size_t most = predictor_.samples_at_once();
    for (std::size_t first = 0; first < data_.size(); first += most)
      take(first, std::min(most, data_.size() - first));
    result_.loss /= static_cast<double>(data_.size());
    finish_targets();
    std::sort(result_.errors.begin(), result_.errors.end());
    compare_with_trivial();
    return std::move(result_);
  }

 private:
  void take(std::size_t first, std::size_t count) {
    const Predictions& found = predictor_.predict(data_, first, count);
    std::vector<std::size_t> indices(count);
    std::iota(indices.begin(), indices.end(), first);
    data_.gather(indices, {}, batch_);  // labels, and targets in their own units
    // For targets, the loss is computed from the errors in their own units.
    if (result_.targets.empty()) result_.loss += predictor_.judge(batch_.view()).loss_sum;
    for (std::size_t i = 0; i < count; ++i) {
      if (!result_.classes.empty()) count_class(found, i);
      if (!result_.targets.empty()) add_targets(found, first, i);
    }
    result_.errors.insert(result_.errors.end(), found.errors.begin(), found.errors.end());
    if (!found.errors.empty()) add_inputs(first, count);
  }

  /// Welford's running mean and squared deviations of each normalised input.
  void add_inputs(std::size_t first, std::size_t count) {
    const std::size_t width = predictor_.outputs_count();
    input_means_.resize(width);
    for (std::size_t i = 0; i < count; ++i)
      for (std::size_t k = 0; k < width; ++k) {
        const double value = predictor_.inputs()[i * width + k], before = value - input_means_[k];
        input_means_[k] += before / static_cast<double>(first + i + 1);
        input_squares_ += before * (value - input_means_[k]);
      }
  }

  void compare_with_mean_input() {
    Quality& quality = result_.quality;
    const double loss = input_squares_ / static_cast<double>(data_.size() * input_means_.size());
    quality.trivial = "the mean of each input";
    quality.trivial_loss = loss;
    if (loss > 0 && !(result_.loss < loss))
      quality.warnings.push_back(
          "The model is no better than the trivial answer (" + quality.trivial +
          "). If these data are normal, train for more rounds, or widen the bottleneck layer.");
  }

  void count_class(const Predictions& found, std::size_t i) {
    const auto label = static_cast<std::size_t>(batch_.labels[i]);
    const std::size_t predicted = most_likely(found, i);
    ++result_.classes[label].samples;
    ++result_.classes[predicted].predicted;
    result_.classes[label].correct += label == predicted ? 1 : 0;
    ++result_.confusion[{label, predicted}];
  }

  void add_targets(const Predictions& found, std::size_t first, std::size_t i) {
    const std::size_t width = sums_.size();
    for (std::size_t t = 0; t < width; ++t) {
      const auto value = static_cast<double>(batch_.targets[i * width + t]);
      const double away = std::abs(static_cast<double>(found.outputs[i * width + t]) - value);
      TargetErrors& target = result_.targets[t];
      if (away > target.worst) {
        target.worst = away;
        target.worst_sample = first + i;
      }
      // Sums are relative to the first value, to keep precision for targets far from zero.
      if (first + i == 0) origins_.push_back(value);
      const double centred = value - origins_[t];
      sums_[t].absolute += away;
      sums_[t].squares += away * away;
      sums_[t].values += centred;
      sums_[t].value_squares += centred * centred;
    }
  }

  void finish_targets() {
    const auto count = static_cast<double>(data_.size());
    for (std::size_t t = 0; t < result_.targets.size(); ++t) {
      const TargetSums& sums = sums_[t];
      const double spread = sums.value_squares - sums.values * sums.values / count;
      result_.loss += sums.squares / (count * static_cast<double>(sums_.size()));
      result_.targets[t].mean = sums.absolute / count;
      result_.targets[t].root_mean_square = std::sqrt(sums.squares / count);
      result_.targets[t].explained = spread > 0 ? 1 - sums.squares / spread : 0;
    }
  }

  void compare_with_trivial() {
    Quality& quality = result_.quality;
    const ModelCard& card = predictor_.card();
    if (!result_.classes.empty()) quality.accuracy = result_.accuracy();
    quality.loss = result_.loss;
    if (!input_means_.empty()) return compare_with_mean_input();
    add_classes(
        result_.classes, [&](std::size_t label) { return name_or_number(card.class_names, label); },
        quality);
    add_trivial_regression(data_, quality);
    add_warnings(quality);
  }

  const Dataset& data_;
  Predictor& predictor_;
  Batch batch_;
  std::vector<TargetSums> sums_;
  std::vector<double> origins_, input_means_;
  double input_squares_ = 0;
  Evaluation result_;
};

}  // namespace evaluation_detail

double Evaluation::accuracy() const {
  std::uint64_t correct = 0;
  for (const ClassCounts& each : classes) correct += each.correct;
  return samples == 0 ? 0 : static_cast<double>(correct) / static_cast<double>(samples);
}

Result<Evaluation> evaluate(TrainedModel model, const Dataset& data) {
  Predictor predictor(std::move(model));
  return evaluate(predictor, data);
}

Result<Evaluation> evaluate(Predictor& predictor, const Dataset& data) {
  if (const auto fits = evaluation_detail::check_data(predictor.card(), data); !fits)
    return fits.error();
  return evaluation_detail::Judge(predictor, data).judge();
}

}  // namespace signet
