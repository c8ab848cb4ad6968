#include "core/model/pipeline.hpp"

#include <algorithm>
#include <cmath>

#include "core/model/matrix.hpp"

namespace signet {

void Pipeline::add(std::unique_ptr<Layer> layer, std::size_t parameters_count, bool trainable) {
  Stage stage;
  stage.first_parameter = parameters_count_;
  stage.parameters_count = parameters_count;
  stage.first_gradient = gradients_count_;
  stage.gradients_count = trainable ? parameters_count : 0;
  stage.inputs_count = outputs_count_;
  stage.outputs_count = elements_of(layer->output_shape());
  if (may_overwrite_input(*layer)) {
    stage.buffer = stages_.back().buffer;
  } else {
    if (may_pass_input(*layer)) {
      Buffer& input = buffers_[stages_.back().buffer];
      input.passes = true;
      passing_width_ = std::max(passing_width_, input.width);
    }
    stage.buffer = buffers_.size();
    buffers_.push_back({stage.outputs_count, false, {}});
  }
  stage.layer = std::move(layer);
  if (gradients_count_ + stage.gradients_count == 0) first_trained_ = stages_.size() + 1;
  parameters_count_ += parameters_count;
  gradients_count_ += stage.gradients_count;
  outputs_count_ = stage.outputs_count;
  stages_.push_back(std::move(stage));
  measure_gradients();
}

bool Pipeline::may_overwrite_input(const Layer& layer) const {
  return layer.is_elementwise() && !stages_.empty() && !stages_.back().layer->needs_output();
}

/// True if backward() reads nothing of the values that `layer` gets.
bool Pipeline::may_pass_input(const Layer& layer) const {
  if (stages_.empty() || layer.needs_input()) return false;
  const std::size_t buffer = stages_.back().buffer;
  std::size_t first = stages_.size();
  for (; first > 0 && stages_[first - 1].buffer == buffer; --first)
    if (stages_[first - 1].layer->needs_output()) return false;
  // All values that pass have the same memory, so that a layer must not read and write them.
  return first == 0 || !buffers_[stages_[first - 1].buffer].passes;
}

/// The widths of both gradient buffers, as backward() alternates between them.
void Pipeline::measure_gradients() {
  gradient_widths_ = {outputs_count_, 0};
  std::size_t at = 0;
  for (std::size_t i = stages_.size(); i > first_trained_ + 1; --i) {
    const Stage& stage = stages_[i - 1];
    if (!stage.layer->is_elementwise()) at = 1 - at;
    gradient_widths_[at] = std::max(gradient_widths_[at], stage.inputs_count);
  }
}

std::size_t Pipeline::floats_per_sample() const {
  std::size_t floats = gradient_widths_[1 - wider()];
  floats += std::max(gradient_widths_[wider()], passing_width_);
  for (const Buffer& buffer : buffers_) floats += buffer.passes ? 0 : buffer.width;
  return floats;
}

void Pipeline::grow(std::size_t samples) {
  const auto grow_to = [samples](std::vector<float>& memory, std::size_t width) {
    if (memory.size() < samples * width) memory.resize(samples * width);
  };
  for (Buffer& buffer : buffers_)
    if (!buffer.passes) grow_to(buffer.memory, buffer.width);
  grow_to(gradients_[wider()], passing_width_);
}

std::span<const float> Pipeline::input_of(std::size_t stage, std::size_t samples,
                                          std::span<const float> features) const {
  if (stage == 0) return features;
  const Stage& before = stages_[stage - 1];
  return values_of(before.buffer).first(samples * before.outputs_count);
}

std::span<const float> Pipeline::forward(const Pass& pass, std::span<const float> parameters,
                                         std::span<const float> features) {
  grow(pass.samples);
  for (std::size_t i = 0; i < stages_.size(); ++i) {
    Stage& stage = stages_[i];
    stage.layer->forward(pass, parameters.subspan(stage.first_parameter, stage.parameters_count),
                         input_of(i, pass.samples, features),
                         values_of(stage.buffer).first(pass.samples * stage.outputs_count));
  }
  return input_of(stages_.size(), pass.samples, features);
}

std::span<float> Pipeline::output_gradient(std::size_t samples) {
  for (std::size_t i = 0; i < gradients_.size(); ++i) {
    const std::size_t size = samples * gradient_widths_[i];
    if (gradients_[i].size() < size) gradients_[i].resize(size);
  }
  return std::span(gradients_[0]).first(samples * outputs_count_);
}

template <typename GradientOf>
void Pipeline::go_back(const Pass& pass, std::span<const float> parameters,
                       std::span<const float> features, GradientOf gradient_of) {
  std::span<float> current(gradients_[0]), other(gradients_[1]);
  for (std::size_t i = stages_.size(); i > first_trained_; --i) {
    Stage& stage = stages_[i - 1];
    const bool is_last_visited = i - 1 == first_trained_;
    const auto target = stage.layer->is_elementwise() ? current : other;
    BackwardPass flow;
    flow.parameters = parameters.subspan(stage.first_parameter, stage.parameters_count);
    flow.input = input_of(i - 1, pass.samples, features);
    flow.output = values_of(stage.buffer).first(pass.samples * stage.outputs_count);
    flow.output_gradient = current.first(pass.samples * stage.outputs_count);
    if (!is_last_visited) flow.input_gradient = target.first(pass.samples * stage.inputs_count);
    flow.parameters_gradient = gradient_of(stage, flow.output_gradient);
    stage.layer->backward(pass, flow);
    if (!stage.layer->is_elementwise()) std::swap(current, other);
  }
}

void Pipeline::backward(const Pass& pass, std::span<const float> parameters,
                        std::span<const float> features, std::span<float> gradient) {
  go_back(pass, parameters, features, [gradient](const Stage& stage, std::span<const float>) {
    return gradient.subspan(stage.first_gradient, stage.gradients_count);
  });
}

void Pipeline::backward(const Pass& pass, std::span<const float> parameters,
                        std::span<const float> features, const GradientPieces& take) {
  go_back(pass, parameters, features, [](Stage& stage, std::span<const float> output_gradient) {
    if (stage.gradients_count == 0) return std::span<float>();
    if (!stage.layer->gives_pieces()) {
      stage.gradient.resize(stage.gradients_count);
      return std::span(stage.gradient);
    }
    stage.gradient.assign(output_gradient.begin(), output_gradient.end());
    return std::span<float>();
  });
  for (std::size_t i = 0; i < stages_.size(); ++i) {
    Stage& stage = stages_[i];
    if (stage.gradients_count == 0) continue;
    if (!stage.layer->gives_pieces()) {
      take(stage.gradient);
      continue;
    }
    BackwardPass flow;
    flow.input = input_of(i, pass.samples, features);
    flow.output_gradient = stage.gradient;
    stage.layer->write_pieces(pass, flow, room_, take);
  }
}

BackwardPass Pipeline::kept_flow(std::size_t stage, std::span<const float> parameters,
                                 std::span<const float> features, std::size_t first,
                                 std::size_t count) const {
  const Stage& own = stages_[stage];
  BackwardPass flow;
  flow.parameters = parameters.subspan(own.first_parameter, own.parameters_count);
  flow.input = input_of(stage, first + count, features)
                   .subspan(first * own.inputs_count, count * own.inputs_count);
  flow.output_gradient =
      std::span(own.gradient).subspan(first * own.outputs_count, count * own.outputs_count);
  return flow;
}

std::vector<float> Pipeline::clipping_factors(const Pass& pass, std::span<const float> parameters,
                                              std::span<const float> features, double scale) {
  // Larger norms would need factors that floats cannot represent precisely.
  constexpr double kNormMax = 1e15;
  constexpr double kRoundingMargin = 1.001;
  std::vector<double> squares(pass.samples);
  for (std::size_t i = 0; i < stages_.size(); ++i) {
    Stage& stage = stages_[i];
    if (stage.gradients_count == 0) continue;
    BackwardPass flow = kept_flow(i, parameters, features, 0, pass.samples);
    // A layer that gives pieces has many parameters, and needs no memory for their gradient.
    if (!stage.layer->gives_pieces()) {
      room_.resize(std::max(room_.size(), stage.gradients_count));
      flow.parameters_gradient = std::span(room_).first(stage.gradients_count);
    }
    stage.layer->add_squared_norms(pass, flow, squares);
  }
  std::vector<float> factors(pass.samples);
  for (std::size_t sample = 0; sample < pass.samples; ++sample) {
    const double norm = kRoundingMargin * std::sqrt(squares[sample]);
    if (norm < kNormMax) factors[sample] = static_cast<float>(scale / std::max(norm, 1.0));
  }
  return factors;
}

// A sample's gradient is linear in the gradients of the layers' outputs, so that these are scaled.
void Pipeline::add_clipped(const Pass& pass, std::span<const float> parameters,
                           std::span<const float> features, double scale, std::span<float> sum) {
  go_back(pass, parameters, features, [](Stage& stage, std::span<const float> output_gradient) {
    if (stage.gradients_count > 0)
      stage.gradient.assign(output_gradient.begin(), output_gradient.end());
    return std::span<float>();
  });
  const std::vector<float> factors = clipping_factors(pass, parameters, features, scale);
  for (std::size_t i = 0; i < stages_.size(); ++i) {
    Stage& stage = stages_[i];
    if (stage.gradients_count == 0) continue;
    as_matrix(std::span(stage.gradient), pass.samples, stage.outputs_count).array().colwise() *=
        as_array(std::span(factors));
    // Samples with the factor 0 are skipped, because 0 times NaN is NaN.
    for (std::size_t first = 0, end = 0; first < pass.samples; first = ++end) {
      while (end < pass.samples && factors[end] > 0) ++end;
      if (end == first) continue;
      BackwardPass flow = kept_flow(i, parameters, features, first, end - first);
      flow.parameters_gradient = sum.subspan(stage.first_gradient, stage.gradients_count);
      // Not the first part of a batch, so that the layer adds.
      stage.layer->backward({end - first, first + 1, true, pass.noise_seed}, flow);
    }
  }
}

}  // namespace signet
