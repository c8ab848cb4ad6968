#include <utility>

#include <signet/predictions.hpp>

#include "core/platform/files/data_files.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/answer_stream.hpp"
#include "library/model_state.hpp"

namespace signet {

namespace {

void throw_unless(const Status& status) {
  if (!status) throw SignetError(status.error().message);
}

AnswerOptions answer_options(const ModelCard& card, const PredictionOptions& options) {
  if (const auto coverage = options.coverage) {
    if (!(*coverage >= kCoverageMin && *coverage <= kCoverageMax))
      throw SignetError("the coverage must be from 0.5 to 0.99");
    throw_unless(check_coverage(card, *coverage, "the model"));
  }
  const double share =
      options.false_alarms.value_or(card.false_alarms.value_or(Alarms::kFalseAlarms));
  if (!(share > 0 && share < 1)) throw SignetError("false_alarms must be above 0 and below 1");
  if (!card.normal_errors.empty())
    return {{}, threshold_for(card.normal_errors, share), options.fixed_threshold};
  if (options.false_alarms)
    throw SignetError("the model has no threshold for anomalies; use the file that a board saved");
  return {options.coverage};
}

std::string text_of_time(const std::optional<WrittenTime>& time) {
  return time && !time->is_ambiguous() ? iso_text(*time) : "";
}

Prediction prediction_of(const ModelCard& card, const AnswerBatch& batch, std::size_t sample) {
  const SamplePlace& place = batch.places[sample];
  const Predictions& all = batch.answers;
  const auto own = [&]<typename T>(const std::vector<T>& values) {
    const std::size_t width = values.size() / all.samples;
    const auto part = std::span(values).subspan(sample * width, width);
    return std::vector<T>(part.begin(), part.end());
  };
  Prediction one;
  one.file = batch.file;
  one.line = place.line;
  one.group = place.group;
  one.time = text_of_time(place.time);
  one.values =
      all.errors.empty() ? own(all.outputs) : std::vector{static_cast<float>(all.errors[sample])};
  one.low = own(all.low);
  one.high = own(all.high);
  const SeriesSpec& series = card.data.series;
  for (std::size_t step = 0; series.forecasts() && step < series.steps_count(); ++step)
    one.forecast_times.push_back(text_of_time(forecast_time_of(series, place, step)));
  for (const ForecastSource source : own(all.sources)) one.sources.emplace_back(to_string(source));
  if (all.alarms.empty()) return one;
  const AlarmState& alarm = all.alarms[sample];
  one.threshold = alarm.threshold;
  one.is_anomaly = alarm.is_anomaly;
  if (card.has_running_inputs()) one.alarm = to_string(alarm.phase);
  one.causes = alarm.causes;
  return one;
}

class UserReader final : public AnswerReader {
 public:
  UserReader(Predictor& predictor, const PredictionOptions& options, Visit visit)
      : AnswerReader(predictor, answer_options(predictor.card(), options), std::move(visit)),
        options_(options) {
    if (options.known.empty()) return;
    const ModelCard& card = predictor.card();
    if (card.data.series.known_columns.empty())
      throw SignetError("the model has no inputs that are known in advance; leave `known` empty");
    auto table = KnownTable::read(card.data, card.rows, options.known, plain_files());
    if (!table) throw SignetError(table.error().message);
    known_ = *std::move(table);
  }

 private:
  Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
    remark(problem.message);
    return options_.warn ? Status() : problem;
  }
  void remark(const std::string& text) override {
    if (options_.warn) options_.warn(text);
  }
  const KnownTable* known_table() override { return known_ ? &*known_ : nullptr; }

  const PredictionOptions& options_;
  std::optional<KnownTable> known_;
};

}  // namespace

inline namespace v1 {

void predict_log(Model& model, const std::string& path,
                 const std::function<void(const Prediction&)>& take,
                 const PredictionOptions& options) {
  Predictor& predictor = model.state_->predictor;
  UserReader reader(predictor, options, [&](const AnswerBatch& batch) {
    for (std::size_t i = 0; i < batch.places.size(); ++i)
      take(prediction_of(predictor.card(), batch, i));
  });
  DataFiles files = plain_files();
  files.encoding = options.encoding;
  const auto sources = find_unlabelled(input_settings(predictor.card()), {path}, files);
  throw_unless(sources ? reader.read(*sources, files) : sources.error());
}

}  // namespace v1

}  // namespace signet
