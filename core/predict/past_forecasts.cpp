#include "core/predict/past_forecasts.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "core/data/steps.hpp"
#include "core/predict/forecast_fallback.hpp"
#include "core/predict/intervals.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {
namespace past_forecasts_detail {

class Replay final : public SampleSink {
 public:
  Replay(Predictor& predictor, const Evaluation& evaluation, std::optional<double> coverage,
         const std::function<void(const PastForecast&)>& visit)
      : predictor_(predictor), errors_(evaluation.outputs), visit_(visit) {
    intervals_.use(predictor.card(), coverage);
  }

  const TrainedInputs* trained() const override { return trained_ ? &*trained_ : nullptr; }

  Status add(const std::string& /*file*/, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    const Dataset data({predictor_.card().inputs_count()}, std::move(features), {}, {});
    const Predictions& of_model = predictor_.predict(data, 0, data.size());
    Predictions answers = of_model;
    fallback_.apply(answers, places);
    intervals_.apply(answers, places);
    for (std::size_t sample = 0; sample < places.size(); ++sample)
      add_sample(of_model, answers, sample, places[sample]);
    return {};
  }
  /// The evaluation has reported these lines.
  Status add_unreadable(const std::string& /*file*/, const Error& /*problem*/) override {
    return {};
  }

 private:
  static float trivial_of(const Predictions& found, std::size_t at, const OutputErrors& errors) {
    switch (errors.trivial) {
      case TrivialRule::Kind::LastValue: return found.last_values[at];
      case TrivialRule::Kind::Yesterday: return found.yesterday[at];
      case TrivialRule::Kind::LastWeek: return found.last_week[at];
      case TrivialRule::Kind::Mean: break;
    }
    return static_cast<float>(errors.true_mean);
  }

  void add_sample(const Predictions& of_model, const Predictions& answers, std::size_t sample,
                  const SamplePlace& place) {
    const std::size_t outputs = errors_.size(), targets = outputs / steps_.size();
    std::vector<AwaitedValues<PastForecast>>& awaited = groups_[place.group];
    if (place.begins_series) awaited.clear();
    while (awaited.size() < outputs) awaited.emplace_back(steps_[awaited.size() / targets]);
    const auto now = moment_of(series_, place);
    for (std::size_t output = 0; now && output < outputs; ++output) {
      const std::size_t at = sample * outputs + output;
      awaited[output].arrive(*now, [&](PastForecast forecast) {
        forecast.group = place.group;
        forecast.truth = answers.last_values[at];
        visit_(forecast);
      });
      awaited[output].expect({.group = {},
                              .step = output / targets,
                              .target = output % targets,
                              .line = place.line,
                              .time = place.time,
                              .forecast_time = forecast_time_of(series_, place, output / targets),
                              .value = answers.outputs[at],
                              .model = of_model.outputs[at],
                              .trivial = trivial_of(answers, at, errors_[output]),
                              .low = answers.low.empty() ? NAN : answers.low[at],
                              .high = answers.high.empty() ? NAN : answers.high[at]});
    }
  }

  Predictor& predictor_;
  const std::vector<OutputErrors>& errors_;
  const std::function<void(const PastForecast&)>& visit_;
  const SeriesSpec& series_ = predictor_.card().data.series;
  std::vector<std::int64_t> steps_ = steps_of(series_);
  std::optional<TrainedInputs> trained_ = trained_inputs(predictor_.card());
  ForecastFallback fallback_{series_};
  Intervals intervals_;
  std::map<std::string, std::vector<AwaitedValues<PastForecast>>> groups_;
};

void count_value(float low, float truth, float high, IntervalCounts& counts) {
  if (std::isnan(low)) return;
  ++counts.values;
  counts.inside += low <= truth && truth <= high ? 1 : 0;
  counts.width_sum += double{high} - double{low};
}

}  // namespace past_forecasts_detail

Status visit_past_forecasts(Predictor& predictor, const Evaluation& evaluation,
                            std::optional<double> coverage, const std::string& path,
                            const DataFiles& files,
                            const std::function<void(const PastForecast&)>& visit) {
  const DataSpec spec = input_settings(predictor.card());
  const auto sources = find_sources(spec, {path}, Part::Any, files.list);
  if (!sources) return sources.error();
  past_forecasts_detail::Replay replay(predictor, evaluation, coverage, visit);
  return stream_samples(spec, *sources, files, replay);
}

Result<IntervalCounts> count_inside(Predictor& predictor, const Evaluation& evaluation,
                                    double coverage, const Dataset& data, const std::string& path,
                                    const DataFiles& files) {
  using past_forecasts_detail::count_value;
  IntervalCounts counts{.coverage = coverage};
  if (predictor.card().forecasts_changes()) {
    const Status done = visit_past_forecasts(
        predictor, evaluation, coverage, path, files,
        [&](const PastForecast& one) { count_value(one.low, one.truth, one.high, counts); });
    if (!done) return done.error();
    return counts;
  }
  Intervals intervals;
  intervals.use(predictor.card(), coverage);
  const std::size_t most = predictor.samples_at_once();
  for (std::size_t first = 0; first < data.size(); first += most) {
    Predictions found = predictor.predict(data, first, std::min(most, data.size() - first));
    intervals.apply(found, {});
    const auto truths = data.targets().subspan(first * data.targets_count());
    for (std::size_t i = 0; i < found.outputs.size(); ++i)
      count_value(found.low[i], truths[i], found.high[i], counts);
  }
  return counts;
}

}  // namespace signet
