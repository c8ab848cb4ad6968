#include "core/predict/evaluation/evaluation.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string>
#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/predict/evaluation/verdict.hpp"
#include "core/predict/prediction_text.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace evaluation_detail {

Status check_data(const ModelCard& card, const Dataset& data) {
  const auto mismatch = [](const std::string& text) { return Error{ErrorKind::Mismatch, text}; };
  if (data.size() == 0) return mismatch("the data have no samples");
  if (data.features_count() != card.inputs_count())
    return mismatch("the data have " + std::to_string(data.features_count()) +
                    " features per sample, but the model expects " +
                    std::to_string(card.inputs_count()));
  if (card.model.loss == LossKind::SoftmaxCrossEntropy && data.labels().empty())
    return mismatch("the data have no labels to compare the predictions with");
  if (is_regression(card.model.loss) && data.targets_count() != card.model.outputs)
    return mismatch("the data have " + std::to_string(data.targets_count()) +
                    " targets per sample, but the model predicts " +
                    std::to_string(card.model.outputs));
  return {};
}

/// Sums of the errors of one target.
struct TargetSums {
  double absolute = 0, squares = 0, values = 0, value_squares = 0;
};

class Judge {
 public:
  Judge(Predictor& predictor, const Dataset& data, std::span<const float> forecasts)
      : data_(data), predictor_(predictor), forecasts_(forecasts) {}

  Evaluation judge() {
    const ModelCard& card = predictor_.card();
    all_.samples = data_.size();
    if (card.model.loss == LossKind::SoftmaxCrossEntropy)
      result_.classes.resize(predictor_.outputs_count());
    if (is_regression(card.model.loss)) {
      result_.outputs.resize(predictor_.outputs_count());
      result_.targets.resize(predictor_.outputs_count() / card.data.series.steps_count());
      sums_.resize(result_.targets.size());
    }
    const std::size_t most = predictor_.samples_at_once();
    for (std::size_t first = 0; first < data_.size(); first += most)
      take(first, std::min(most, data_.size() - first));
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
    if (result_.targets.empty()) all_.loss_sum += predictor_.judge(batch_.view()).loss_sum;
    for (std::size_t i = 0; i < count; ++i) {
      if (!result_.classes.empty()) count_class(found, i);
      if (!result_.targets.empty()) add_targets(found, first, i);
    }
    result_.errors.insert(result_.errors.end(), found.errors.begin(), found.errors.end());
    if (!found.errors.empty()) trivial_.add(predictor_.inputs(), predictor_.outputs_count());
  }

  void count_class(const Predictions& found, std::size_t i) {
    const auto label = static_cast<std::size_t>(batch_.labels[i]);
    const std::size_t predicted = class_of(found, i);
    ++result_.classes[label].samples;
    ++result_.classes[predicted].predicted;
    result_.classes[label].correct += label == predicted ? 1 : 0;
    all_.correct += label == predicted ? 1 : 0;
    ++result_.confusion[{label, predicted}];
  }

  void add_targets(const Predictions& found, std::size_t first, std::size_t i) {
    const std::size_t width = result_.outputs.size();
    for (std::size_t output = 0; output < width; ++output) {
      const std::size_t at = i * width + output, t = output % sums_.size();
      const double value = double{batch_.targets[at]} +
                           (found.last_values.empty() ? 0 : double{found.last_values[at]});
      const float answer = forecasts_.empty() ? found.outputs[at] : forecasts_[first * width + at];
      const double away = std::abs(double{answer} - value);
      result_.outputs[output].mean += away / static_cast<double>(data_.size());
      TargetErrors& target = result_.targets[t];
      if (away > target.worst) {
        target.worst = away;
        target.worst_sample = first + i;
      }
      // Sums are relative to the first value, to keep precision for targets far from zero.
      if (origins_.size() == t) origins_.push_back(value);
      const double centred = value - origins_[t];
      sums_[t].absolute += away;
      sums_[t].squares += away * away;
      sums_[t].values += centred;
      sums_[t].value_squares += centred * centred;
    }
  }

  void finish_targets() {
    const auto steps = static_cast<double>(predictor_.card().data.series.steps_count());
    const double count = steps * static_cast<double>(data_.size());
    for (std::size_t t = 0; t < result_.targets.size(); ++t) {
      const TargetSums& sums = sums_[t];
      const double spread = sums.value_squares - sums.values * sums.values / count;
      const bool absolute = predictor_.card().model.loss == LossKind::MeanAbsoluteError;
      all_.loss_sum +=
          (absolute ? sums.absolute : sums.squares) / static_cast<double>(result_.outputs.size());
      all_.error_sum += sums.absolute / static_cast<double>(result_.outputs.size());
      result_.targets[t].mean = sums.absolute / count;
      result_.targets[t].root_mean_square = std::sqrt(sums.squares / count);
      result_.targets[t].explained = spread > 0 ? 1 - sums.squares / spread : 0;
    }
  }

  void compare_with_trivial() {
    Quality& quality = result_.quality;
    const ModelCard& card = predictor_.card();
    quality.score = all_.score(card.model.loss);
    quality.samples = all_.samples;
    quality.targets = error_units(card.model, card.data);
    quality.trivial = trivial_.score();
    if (quality.trivial.loss) quality.trivial_answer = kTrivialReconstruction;
    add_classes(result_.classes, card.class_names, quality);
    const auto best = add_trivial_regression(data_, card.model.loss, quality);
    for (std::size_t i = 0; best && i < result_.outputs.size(); ++i) {
      result_.outputs[i].trivial = best->rules[i].kind;
      result_.outputs[i].trivial_mean = best->errors[i];
    }
    add_warnings(quality);
  }

  const Dataset& data_;
  Predictor& predictor_;
  std::span<const float> forecasts_;
  Batch batch_;
  std::vector<TargetSums> sums_;
  std::vector<double> origins_;
  Judgement all_;
  TrivialReconstruction trivial_;
  Evaluation result_;
};

}  // namespace evaluation_detail

Result<Evaluation> evaluate(TrainedModel model, const Dataset& data) {
  Predictor predictor(std::move(model));
  return evaluate(predictor, data);
}

Result<Evaluation> evaluate(Predictor& predictor, const Dataset& data,
                            std::span<const float> forecasts) {
  if (const auto fits = evaluation_detail::check_data(predictor.card(), data); !fits)
    return fits.error();
  return evaluation_detail::Judge(predictor, data, forecasts).judge();
}

}  // namespace signet
