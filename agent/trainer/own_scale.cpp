#include "agent/trainer/own_scale.hpp"

#include <algorithm>
#include <cmath>

namespace signet {

bool may_use_own_scale(const Job& job) {
  const auto is_adapted_dense = [](const LayerSpec& layer) {
    return layer.kind == LayerKind::Dense && layer.trainable && !layer.local;
  };
  return job.data.series.derive == Derive::Changes && is_adapted_dense(job.model.layers.front()) &&
         is_adapted_dense(job.model.layers.back());
}

/// Missing values are ignored. A constant column is left as it is.
std::vector<OwnScale::Column> OwnScale::columns_of(std::span<const float> values,
                                                   std::size_t rows) {
  constexpr double kDeviationMin = 1e-6;
  std::vector<Column> columns(values.size() / rows);
  for (std::size_t column = 0; column < columns.size(); ++column) {
    double count = 0, sum = 0, squares = 0;
    for (std::size_t i = column; i < values.size(); i += columns.size()) {
      const double value = values[i];
      if (std::isnan(value)) continue;
      ++count;
      sum += value;
      squares += value * value;
    }
    if (count == 0) continue;
    const double mean = sum / count, variance = squares / count - mean * mean;
    if (variance > kDeviationMin * kDeviationMin)
      columns[column] = {static_cast<float>(mean), static_cast<float>(std::sqrt(variance))};
  }
  return columns;
}

std::optional<OwnScale> OwnScale::of_small_site(const BatchView& samples) {
  constexpr float kSmall = 0.25F;
  // Without a normalisation, the values do not show the size of the fleet's.
  if (samples.target_deviation.empty()) return std::nullopt;
  OwnScale own;
  own.targets_ = columns_of(samples.targets, samples.size);
  const float least = std::ranges::min(own.targets_, {}, &Column::deviation).deviation;
  if (least >= kSmall) return std::nullopt;
  own.inputs_ = columns_of(samples.features, samples.size);
  for (Column& input : own.inputs_) input.deviation = std::max(input.deviation, least);
  return own;
}

void OwnScale::standardise(std::span<const Column> columns, std::span<float> values) {
  for (std::size_t first = 0; first < values.size(); first += columns.size())
    for (std::size_t i = 0; i < columns.size(); ++i)
      values[first + i] = (values[first + i] - columns[i].mean) / columns[i].deviation;
}

void OwnScale::apply(Batch& batch) const {
  standardise(inputs_, batch.features);
  standardise(targets_, batch.targets);
}

void OwnScale::fold(std::span<const ParameterBlock> blocks, std::span<float> parameters) const {
  // The weights of one unit, and its bias, which is in the next block.
  const auto weights_of = [&](std::size_t block, std::size_t unit) {
    const std::size_t width = blocks[block].shape[1];
    return parameters.subspan(blocks[block].offset + unit * width, width);
  };
  const auto bias_of = [&](std::size_t block, std::size_t unit) -> float& {
    return parameters[blocks[block + 1].offset + unit];
  };
  for (std::size_t unit = 0; unit < blocks.front().shape[0]; ++unit) {
    const std::span<float> weights = weights_of(0, unit);
    for (std::size_t i = 0; i < inputs_.size(); ++i) {
      weights[i] /= inputs_[i].deviation;
      bias_of(0, unit) -= weights[i] * inputs_[i].mean;
    }
  }
  const std::size_t last = blocks.size() - 2;
  for (std::size_t unit = 0; unit < targets_.size(); ++unit) {
    for (float& weight : weights_of(last, unit)) weight *= targets_[unit].deviation;
    bias_of(last, unit) = bias_of(last, unit) * targets_[unit].deviation + targets_[unit].mean;
  }
}

}  // namespace signet
