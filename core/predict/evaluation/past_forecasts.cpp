#include "core/predict/evaluation/past_forecasts.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/data/settings/steps.hpp"

namespace signet {
namespace past_forecasts_detail {

/// Picks the answers for the samples of a data set from those for its log. The data set has each
/// group in the same order, but lacks the samples without true values.
class Picker {
 public:
  explicit Picker(const Dataset& data) : data_(data), picked_(data.targets().size()) {
    for (std::size_t i = 0; i < data.size(); ++i) awaited_[data.periods()[i].group].push_back(i);
  }

  void add(const AnswerBatch& batch) {
    const std::size_t inputs = data_.features_count(), outputs = data_.targets_count();
    for (std::size_t i = 0; i < batch.places.size(); ++i) {
      std::deque<std::size_t>& next = awaited_[group_key(batch.places[i].group)];
      if (next.empty() ||
          !is_sample(next.front(), batch.places[i], batch.inputs.subspan(i * inputs, inputs)))
        continue;
      std::ranges::copy(std::span(batch.answers.outputs).subspan(i * outputs, outputs),
                        &picked_[next.front() * outputs]);
      next.pop_front();
    }
  }

  Result<std::vector<float>> finish() && {
    if (std::ranges::all_of(awaited_, [](const auto& group) { return group.second.empty(); }))
      return std::move(picked_);
    return Error{ErrorKind::Mismatch,
                 "the rows have changed while they were read; evaluate a copy of the files"};
  }

 private:
  /// With a time, the target's last value suffices to tell the logs of several boards apart.
  bool is_sample(std::size_t sample, const SamplePlace& place, std::span<const float> inputs) {
    const auto made_ms = data_.periods()[sample].made_ms;
    if (made_ms && place.series_ms) {
      if (made_ms != place.series_ms) return false;
      inputs = inputs.first(1);
    }
    const auto own = data_.rows().read(sample, 1, buffer_);
    return own && std::ranges::equal(
                      inputs, std::get<std::span<const float>>(*own).first(inputs.size()),
                      [](float a, float b) { return a == b || std::isnan(a) || std::isnan(b); });
  }

  const Dataset& data_;
  std::vector<float> picked_;
  std::map<std::uint32_t, std::deque<std::size_t>> awaited_;
  RowBuffer buffer_;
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

/// For a regression whose intervals do not depend on earlier rows.
IntervalCounts count_inside(Predictor& predictor, double coverage, const Dataset& data) {
  IntervalCounts counts{.coverage = coverage};
  AnswerStream stream(predictor, {coverage});
  const std::size_t most = predictor.samples_at_once();
  for (std::size_t first = 0; first < data.size(); first += most) {
    const std::vector<SamplePlace> places(std::min(most, data.size() - first));
    const Predictions found = stream.answer(data, first, places);
    const auto truths = data.targets().subspan(first * data.targets_count());
    for (std::size_t i = 0; i < found.outputs.size(); ++i)
      count_value(found.low[i], truths[i], found.high[i], counts);
  }
  return counts;
}

}  // namespace past_forecasts_detail

Result<PastAnswers> past_answers(Predictor& predictor, const Dataset& data, const Sources& sources,
                                 const DataFiles& files, std::optional<double> coverage,
                                 const AnswerReader::Visit& visit) {
  using namespace past_forecasts_detail;
  if (!predictor.card().forecasts_changes())
    return coverage ? PastAnswers{.inside = count_inside(predictor, *coverage, data)}
                    : PastAnswers();
  Picker picker(data);
  IntervalCounts counts{.coverage = coverage.value_or(0)};
  InsideCounter counter(predictor.card(), counts);
  AnswerReader reader(predictor, {coverage}, [&](const AnswerBatch& batch) {
    picker.add(batch);
    for (std::size_t i = 0; coverage && i < batch.places.size(); ++i)
      counter.add(batch.answers, i, batch.places[i]);
    if (visit) visit(batch);
  });
  if (auto read = reader.read(sources, files); !read) return read.error();
  auto forecasts = std::move(picker).finish();
  if (!forecasts) return forecasts.error();
  return PastAnswers{*std::move(forecasts), coverage ? std::optional(counts) : std::nullopt};
}

}  // namespace signet
