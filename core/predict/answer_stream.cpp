#include "core/predict/answer_stream.hpp"

#include <utility>

#include "core/data/dataset.hpp"
#include "core/data/levels.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {

void AnswerStream::use(Predictor& predictor, const AnswerOptions& options) {
  predictor_ = &predictor;
  const ModelCard& card = predictor.card();
  fallback_ = ForecastFallback(card.data.series);
  trial_ = DeadColumnTrial(card);
  intervals_.use(card, options.coverage);
  alarms_.use(card, options.threshold, options.fixed_threshold);
}

std::uint64_t AnswerStream::rows_remembered(const SeriesSpec& series) {
  return ForecastFallback::rows_remembered(series) + Alarms::rows_remembered(series);
}

Dataset AnswerStream::samples_of(std::vector<float> features) const {
  return Dataset({predictor_->card().inputs_count()}, std::move(features), {}, {});
}

Predictions AnswerStream::without_intervals(const Dataset& data, std::size_t first,
                                            std::span<const SamplePlace> places) {
  Predictions answers = predictor_->predict(data, first, places.size());
  answers.trivial_samples = fallback_.apply(answers, places);
  alarms_.apply(answers, places);
  return answers;
}

Predictions AnswerStream::answer(const Dataset& data, std::size_t first,
                                 std::span<const SamplePlace> places) {
  Predictions answers = without_intervals(data, first, places);
  intervals_.apply(answers, places);
  return answers;
}

Predictions AnswerStream::answer(std::vector<float> features, std::span<const SamplePlace> places) {
  return answer(samples_of(std::move(features)), 0, places);
}

Predictions AnswerStream::recall(std::vector<float> features, std::span<const SamplePlace> places) {
  Predictions answers = without_intervals(samples_of(std::move(features)), 0, places);
  intervals_.learn(answers, places);
  return answers;
}

bool AnswerStream::doubts(std::span<const float> inputs, const SamplePlace& place) {
  const ModelCard& card = predictor_->card();
  if (!card.has_normal_verdict())
    return trial_.changes_answer(*predictor_, inputs, place.dead_columns);
  const Predictions& found = predictor_->predict(samples_of({inputs.begin(), inputs.end()}), 0, 1);
  if (card.model.loss == LossKind::Reconstruction)
    return alarms_.add_if_normal(found.errors[0], place);
  return std::cmp_equal(class_of(found, 0),
                        label_named(card.data.normal_class, card.class_names).value_or(-1));
}

AnswerReader::AnswerReader(Predictor& predictor, const AnswerOptions& options, Visit visit)
    : spec_(input_settings(predictor.card())),
      trained_(trained_inputs(predictor.card())),
      stream_(predictor, options),
      visit_(std::move(visit)) {}

Status AnswerReader::add(const std::string& file, std::vector<float> features,
                         std::span<const SamplePlace> places) {
  visit_({file, places, features, stream_.answer(features, places)});
  return {};
}

void AnswerReader::add_history(std::vector<float>&& features, std::span<const SamplePlace> places) {
  stream_.recall(std::move(features), places);
}

}  // namespace signet
