#include "simulation/scores.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/check.hpp"
#include "core/data/trivial_regression.hpp"
#include "core/model/accuracy.hpp"

namespace signet {
namespace scores_detail {

constexpr std::size_t kBatchValues = 1 << 18;

Network network_of(const ModelSpec& model) {
  auto network = Network::create(model);
  SIGNET_CHECK(network, "a run has made a network of this model");
  return *std::move(network);
}

std::vector<std::uint32_t> all_indices(const Dataset& data) {
  std::vector<std::uint32_t> indices(data.size());
  std::iota(indices.begin(), indices.end(), 0U);
  return indices;
}

std::optional<double> mean_if(bool defined, double sum, std::uint64_t samples) {
  if (!defined || samples == 0) return std::nullopt;
  return sum / static_cast<double>(samples);
}

double absolute_errors(std::span<const float> outputs, const Batch& batch) {
  const std::size_t width = outputs.size() / batch.size;
  double sum = 0;
  for (std::size_t i = 0; i < outputs.size(); ++i)
    sum += double{std::abs(outputs[i] - batch.targets[i])} *
           (batch.target_deviation.empty() ? 1 : double{batch.target_deviation[i % width]});
  return sum / static_cast<double>(width);
}

/// The loss is that of the classes' shares as probabilities.
void add_most_frequent(const ScoredSamples& samples, SampleScore& score) {
  std::map<std::int32_t, std::uint64_t> counts;
  for (const std::uint32_t i : samples.indices) ++counts[samples.data.labels()[i]];
  for (const auto& [label, count] : counts) {
    score.correct = std::max(score.correct, count);
    const auto number = static_cast<double>(count);
    score.loss_sum -= number * std::log(number / static_cast<double>(score.samples));
  }
}

/// NaN if the value is missing.
double last_value(const Dataset& windows, std::size_t sample, std::size_t column,
                  RowBuffer& buffer) {
  const auto row = windows.window_rows()->rows().read(windows.last_row(sample), 1, buffer);
  if (!row) return NAN;
  return std::visit([&](auto values) { return static_cast<double>(values[column]); }, *row);
}

void add_trivial_targets(const ScoredSamples& samples, SampleScore& score) {
  const auto best = trivial_regression(samples.data, samples.indices);
  SIGNET_CHECK(best, "the data of a regression have targets");
  const auto count = static_cast<double>(score.samples);
  score.loss_sum = best->loss * count;
  const std::size_t width = best->columns.size();
  RowBuffer buffer;
  for (std::size_t t = 0; t < width; ++t) {
    const auto target = [&](std::size_t i) {
      return double{samples.data.targets()[i * width + t]};
    };
    double mean = 0;
    for (const std::uint32_t i : samples.indices) mean += target(i) / count;
    const std::optional<std::size_t> column = best->columns[t];
    for (const std::uint32_t i : samples.indices) {
      const double last = column ? last_value(samples.data, i, *column, buffer) : mean;
      score.error_sum +=
          std::abs(target(i) - (std::isnan(last) ? mean : last)) / static_cast<double>(width);
    }
  }
}

}  // namespace scores_detail

void SampleScore::add(const SampleScore& other) {
  kind = other.kind;
  samples += other.samples;
  correct += other.correct;
  loss_sum += other.loss_sum;
  error_sum += other.error_sum;
}

std::optional<double> SampleScore::accuracy() const {
  return scores_detail::mean_if(has_accuracy(kind), static_cast<double>(correct), samples);
}

std::optional<double> SampleScore::loss() const {
  return scores_detail::mean_if(true, loss_sum, samples);
}

std::optional<double> SampleScore::mean_error() const {
  return scores_detail::mean_if(kind == LossKind::MeanSquaredError, error_sum, samples);
}

Scorer::Scorer(const Job& job) : job_(job), network_(scores_detail::network_of(job.model)) {}

template <typename Visit>
void Scorer::for_each_batch(const ScoredSamples& samples, Visit visit) {
  const std::size_t most =
      std::max<std::size_t>(1, scores_detail::kBatchValues / samples.data.features_count());
  for (std::size_t first = 0; first < samples.indices.size(); first += most) {
    const auto part =
        samples.indices.subspan(first, std::min(most, samples.indices.size() - first));
    samples.data.gather(std::vector<std::size_t>(part.begin(), part.end()), samples.normalisation,
                        batch_);
    visit();
  }
}

SampleScore Scorer::score(std::span<const float> parameters, const ScoredSamples& samples) {
  SampleScore score{job_.model.loss, samples.indices.size()};
  std::vector<float> outputs;
  for_each_batch(samples, [&] {
    const Judgement judged = network_.judge(parameters, batch_.view());
    score.correct += judged.correct;
    score.loss_sum += judged.loss_sum;
    if (score.kind != LossKind::MeanSquaredError) return;
    outputs.resize(batch_.targets.size());
    network_.predict(parameters, batch_.features, outputs);
    score.error_sum += scores_detail::absolute_errors(outputs, batch_);
  });
  return score;
}

SampleScore Scorer::score_held_out(const FinalModel& model, const ReadyFleet& fleet) {
  SampleScore all;
  for (std::size_t i = 0; i < fleet.boards.size(); ++i) {
    const ReadyBoard& board = fleet.boards[i];
    all.add(score(model.parameters_of(i), {*board.data, board.split.held, board.normalisation}));
  }
  return all;
}

// As for a coordinator, the test data count as one more board.
Normalisation Scorer::test_normalisation(const Dataset& test, const Normalisation& run) const {
  if (job_.normalise != Normalise::Board) return run;
  return own_normalisation(test.summarise(normalised_count(job_)), run);
}

SampleScore Scorer::score_test(const FinalModel& model, const Dataset& test) {
  return score(model.parameters, {test, scores_detail::all_indices(test),
                                  test_normalisation(test, model.normalisation)});
}

SampleScore Scorer::score_trivial(const ScoredSamples& samples) {
  SampleScore score{job_.model.loss, samples.indices.size()};
  if (score.samples == 0) return score;
  if (has_accuracy(score.kind)) {
    scores_detail::add_most_frequent(samples, score);
  } else if (score.kind == LossKind::MeanSquaredError) {
    scores_detail::add_trivial_targets(samples, score);
  } else {
    const auto width = static_cast<double>(samples.data.features_count());
    for_each_batch(samples, [&] {
      for (const double value : batch_.features) score.loss_sum += value * value / width;
    });
  }
  return score;
}

SampleScore Scorer::score_trivial_test(const Dataset& test, const Normalisation& run) {
  return score_trivial({test, scores_detail::all_indices(test), test_normalisation(test, run)});
}

}  // namespace signet
