#include "core/predict/evaluation/past_forecasts.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/data/settings/steps.hpp"
#include "core/predict/forecasts/forecast_fallback.hpp"
#include "core/predict/intervals/intervals.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {
namespace past_forecasts_detail {

class Replay final : public SampleSink {
 public:
  Replay(Predictor& predictor, std::optional<double> coverage,
         const std::function<void(const ForecastBatch&)>& visit)
      : predictor_(predictor), visit_(visit) {
    intervals_.use(predictor.card(), coverage);
  }

  const TrainedInputs* trained() const override { return trained_ ? &*trained_ : nullptr; }

  Status add(const std::string& file, std::vector<float> features,
             std::span<const SamplePlace> places) override {
    const Dataset data({predictor_.card().inputs_count()}, features, {}, {});
    Predictions answers = predictor_.predict(data, 0, data.size());
    fallback_.apply(answers, places);
    intervals_.apply(answers, places);
    visit_({file, places, features, answers});
    return {};
  }
  /// The evaluation has reported these lines.
  Status add_unreadable(const std::string& /*file*/, const Error& /*problem*/) override {
    return {};
  }

 private:
  Predictor& predictor_;
  const std::function<void(const ForecastBatch&)>& visit_;
  std::optional<TrainedInputs> trained_ = trained_inputs(predictor_.card());
  ForecastFallback fallback_{predictor_.card().data.series};
  Intervals intervals_;
};

void count_value(float low, float truth, float high, IntervalCounts& counts) {
  if (std::isnan(low)) return;
  ++counts.values;
  counts.inside += low <= truth && truth <= high ? 1 : 0;
  counts.width_sum += double{high} - double{low};
}

/// Compares the intervals of a forecast of changes with the true values when these arrive.
class InsideCounter {
 public:
  InsideCounter(const ModelCard& card, IntervalCounts& counts) : card_(card), counts_(counts) {}

  void add(const Predictions& answers, std::size_t sample, const SamplePlace& place) {
    const std::size_t outputs = card_.model.outputs, targets = outputs / steps_.size();
    std::vector<AwaitedValues<Bounds>>& awaited = groups_[place.group];
    if (place.begins_series) awaited.clear();
    while (awaited.size() < outputs) awaited.emplace_back(steps_[awaited.size() / targets]);
    const auto now = moment_of(card_.data.series, place);
    for (std::size_t output = 0; now && output < outputs; ++output) {
      const std::size_t at = sample * outputs + output;
      awaited[output].arrive(*now, [&](const Bounds& bounds) {
        count_value(bounds.low, answers.last_values[at], bounds.high, counts_);
      });
      awaited[output].expect({answers.low[at], answers.high[at]});
    }
  }

 private:
  struct Bounds {
    float low, high;
  };

  const ModelCard& card_;
  IntervalCounts& counts_;
  std::vector<std::int64_t> steps_ = steps_of(card_.data.series);
  std::map<std::string, std::vector<AwaitedValues<Bounds>>> groups_;
};

}  // namespace past_forecasts_detail

Status replay_forecasts(Predictor& predictor, std::optional<double> coverage,
                        const Sources& sources, const DataFiles& files,
                        const std::function<void(const ForecastBatch&)>& visit) {
  past_forecasts_detail::Replay replay(predictor, coverage, visit);
  return stream_samples(input_settings(predictor.card()), sources, files, replay);
}

Result<IntervalCounts> count_inside(Predictor& predictor, double coverage, const Dataset& data,
                                    const Sources& sources, const DataFiles& files) {
  using past_forecasts_detail::count_value;
  IntervalCounts counts{.coverage = coverage};
  if (predictor.card().forecasts_changes()) {
    past_forecasts_detail::InsideCounter counter(predictor.card(), counts);
    const Status done =
        replay_forecasts(predictor, coverage, sources, files, [&](const ForecastBatch& batch) {
          for (std::size_t i = 0; i < batch.places.size(); ++i)
            counter.add(batch.answers, i, batch.places[i]);
        });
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
