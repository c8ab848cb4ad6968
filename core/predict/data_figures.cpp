#include "core/predict/data_figures.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "core/data/dataset.hpp"
#include "core/data/storage/column_moments.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/predictor.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {
namespace data_figures_detail {

constexpr std::size_t kSamplesMax = 20'000;
/// With more inputs than this, they are assumed to be pixels and share one range, which keeps the
/// file small.
constexpr std::size_t kOwnRangesMax = 4096;

/// True if these moments may be the column's own, which boards round to their standard error.
bool explains(const ColumnMoments& own, std::size_t column, double mean, double deviation) {
  if (own.low(column) == own.high(column)) return own.low(column) == mean;
  const double error = deviation / std::sqrt(static_cast<double>(own.count(column)));
  return std::abs(own.mean(column) - mean) <= 2 * error &&
         std::abs(std::sqrt(own.variance(column)) - deviation) <= error;
}

/// Takes all values as one column.
Result<ColumnMoments> pooled_moments(const FeatureRows& rows) {
  ColumnMoments all(1);
  const Status read = rows.for_each_float([&](std::span<const float> values) { all.add(values); });
  return read ? Result(std::move(all)) : read.error();
}

/// `rows` are those of all samples, or the rows of all windows.
void describe_inputs(ModelCard& card, const FeatureRows& rows) {
  const std::size_t width = card.columns_count();
  const bool own = width <= kOwnRangesMax;
  const Normalisation& fleet = card.normalisation;
  // With a normalisation per feature, the means are those of all agents.
  const bool has_means = fleet.mean.size() == card.inputs_count();
  const std::size_t stride = card.inputs_count() / width;
  const auto of_columns = has_means ? &FeatureRows::centred_moments : &FeatureRows::moments;
  const auto found = own ? (rows.*of_columns)() : pooled_moments(rows);
  if (!found) return;
  const ColumnMoments& columns = *found;
  card.seen = {};
  card.missing.clear();
  const float filler = card.missing_values().front();
  for (std::size_t i = 0; i < columns.width(); ++i) {
    const bool is_empty = columns.count(i) == 0;
    if (own && has_means && !is_empty &&
        !explains(columns, i, double{fleet.mean[i * stride]}, double{fleet.deviation[i * stride]}))
      card.seen.is_partial = true;
    card.seen.low.push_back(is_empty ? -kNoLimit : static_cast<float>(columns.low(i)));
    card.seen.high.push_back(is_empty ? kNoLimit : static_cast<float>(columns.high(i)));
    if (!has_means) card.missing.push_back(is_empty ? filler : static_cast<float>(columns.mean(i)));
  }
  if (!card.data.series.keeps_windows() || columns.width() == 1) return;
  for (std::vector<float>* each : {&card.seen.low, &card.seen.high, &card.missing})
    *each = for_windows(*each, card.data.series.rows);
}

/// True for each target that is never negative, and is near zero (at most a hundredth of its
/// maximum) in a twentieth of the samples or more. Empty if there is no such target.
std::vector<bool> resting_targets(const Dataset& data, std::size_t targets) {
  std::vector<std::vector<float>> truths(targets);
  RowBuffer buffer;
  for (std::size_t i = 0; i < data.size(); i += data.size() / kSamplesMax + 1) {
    const auto row = data.rows().read(i, 1, buffer);
    if (!row) return {};
    // The samples take turns with the steps, which also reach into filled gaps.
    const auto changes = data.targets().subspan(i * data.targets_count() +
                                                truths[0].size() * targets % data.targets_count());
    for (std::size_t t = 0; t < targets; ++t)
      truths[t].push_back(changes[t] + (data.derive() == Derive::Changes
                                            ? std::get<std::span<const float>>(*row)[t]
                                            : 0));
  }
  std::vector<bool> rests;
  for (const std::vector<float>& values : truths) {
    const float high = std::ranges::max(values);
    const auto zeros =
        std::ranges::count_if(values, [&](float value) { return value <= high / 100; });
    rests.push_back(std::ranges::min(values) >= -1e-6F * high && 20 * zeros >= std::ssize(values) &&
                    zeros >= std::int64_t{kGroupMin});
  }
  return std::count(rests.begin(), rests.end(), true) > 0 ? rests : std::vector<bool>();
}

}  // namespace data_figures_detail

void add_data_figures(ModelCard& card, std::span<const float> parameters, const Dataset& data) {
  using namespace data_figures_detail;
  SIGNET_CHECK(data.features_count() == card.inputs_count(), "the features of the model");
  if (data.size() == 0) return;
  card.rows = data.notes().rows;
  card.eras = data.notes().eras;
  card.ignores_gaps = false;
  // Other models may have learned negative values from other boards.
  if (card.data.table.resamples() && card.data.series.forecasts() && data.targets_count() > 0 &&
      !card.data.target_columns.empty())
    card.rests_at_zero = resting_targets(data, card.data.target_columns.size());
  const Dataset& rows = data.window_rows() == nullptr ? data : *data.window_rows();
  if (!rows.rows().are_bytes()) describe_inputs(card, rows.rows());
  if (card.model.loss != LossKind::Reconstruction) return;

  Predictor predictor(TrainedModel{card, network_of(card), {parameters.begin(), parameters.end()}});
  const std::size_t step = (data.size() + kSamplesMax - 1) / kSamplesMax;
  auto errors = step > 1 ? errors_on(predictor, data.shard(0, step)) : errors_on(predictor, data);
  card.normal_errors = quantiles_of(std::move(errors));
}

Network network_of(const ModelCard& card) {
  auto network = Network::create(card.model);
  SIGNET_CHECK(network, "a run has made a network of this model");
  return *std::move(network);
}

bool admit_training_figures(ModelCard& card) {
  if (card.model.loss == LossKind::Reconstruction) card.privacy.reset();
  return !card.privacy;
}

TrainedModel finished_model(ModelCard card, std::vector<float> parameters, const Dataset* data) {
  if (data != nullptr) add_data_figures(card, parameters, *data);
  Network network = network_of(card);
  return {std::move(card), std::move(network), std::move(parameters)};
}

}  // namespace signet
