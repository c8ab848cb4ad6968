// Votes on the change by local steps.
#include <algorithm>
#include <cmath>

#include "agent/trainer/batch_gradient.hpp"
#include "agent/trainer/learner.hpp"
#include "core/signs/lane_sum.hpp"

namespace signet {

namespace {

bool has_convolution(const ModelSpec& model) {
  return std::ranges::any_of(model.layers,
                             [](const LayerSpec& layer) { return is_convolution(layer.kind); });
}

/// Steps the board's own layers, and leaves the rest of the gradient.
void take_own_part(OwnLayers& own, StepGradient& gradient, std::span<float> parameters) {
  for (float& value : gradient.values) value *= static_cast<float>(gradient.scale);
  gradient.scale = 1;
  gradient.values = own.take_gradient(gradient.values, gradient.loss);
  gradient.squares = sum_of_squares(gradient.values);
  own.put(parameters);
}

}  // namespace

std::size_t Learner::prepare_parts(Workspace& space) const {
  // A step of a network without convolutions takes hardly longer than adding up its parts.
  const std::size_t parts = has_convolution(job_.model) ? job_.training.micro_batches : 1;
  space.grow(std::min(parts_.threads, parts), job_.model);
  return parts;
}

std::span<float> Learner::steps_of_rule(RoundId round, std::span<const float> parameters,
                                        Workspace& space) {
  Contribution& c = contribution_;
  c.samples = local_steps_ * job_.training.batch;
  BatchGradient batch(*data_, normalisation_, prepare_parts(space), space, parts_);
  if (sizes_count_) batch.measure_by(spread_);
  StepSums& sums = step_sums_;
  const auto gradient_of = [&](std::size_t step, std::span<float> at) -> LocalGradient {
    c.retry = is_interrupted();
    if (c.retry) return {.interrupts = true};
    if (step == 0) sums = {};
    const RoundId draw{round.value * local_steps_ + step};
    StepGradient gradient = batch.compute(sampler_.draw(draw), at, dropout_seed(round, step));
    if (problem_.empty()) problem_ = gradient.problem;
    if (!fits_float(gradient.loss) || !std::isfinite(gradient.squares)) return {};
    if (++sums.taken == 1) sums.first_loss = gradient.loss;
    sums.spreads += gradient.spread;
    if (own_layers_) take_own_part(*own_layers_, gradient, at);
    return {gradient.values, gradient.scale, gradient.squares};
  };
  const std::span<float> vector = encoder_->take_steps(parameters, gradient_of, space.change, c);
  c.loss = sums.first_loss;
  c.far_off = sums.spreads > kSpreadMax * static_cast<double>(sums.taken);
  return vector;
}

}  // namespace signet
