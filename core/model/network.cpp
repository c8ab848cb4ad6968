#include "core/model/network.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string>

#include "core/base/random.hpp"
#include "core/model/layers/layer.hpp"
#include "core/model/losses.hpp"
#include "core/model/pipeline.hpp"

namespace signet {
namespace {

/// Limit of floats in the pipeline (8 MiB); larger batches are processed in parts.
constexpr std::size_t kFlowMax = std::size_t{1} << 21;

Error model_error(std::string message) {
  return {ErrorKind::Mismatch, std::move(message)};
}

Status check_input(const Shape& input) {
  if (input.size() != 1 && input.size() != 3) {
    return model_error("model input has " + std::to_string(input.size()) + " sizes (" +
                       shape_text(input) + "); it must be {features} or {channels, height, width}");
  }
  if (std::find(input.begin(), input.end(), std::size_t{0}) != input.end()) {
    return model_error("model input " + shape_text(input) + ": every size must be at least 1");
  }
  if (!count_elements(input)) {
    return model_error("model input " + shape_text(input) + " has more than the " +
                       std::to_string(kElementsMax) + " values allowed");
  }
  return {};
}

/// Number of outputs that the loss requires for `inputs` features.
Result<std::size_t> wanted_outputs(const ModelSpec& spec, std::size_t inputs) {
  const std::string loss(loss_kind_name(spec.loss));
  if (spec.loss == LossKind::SoftmaxCrossEntropy && spec.outputs == 0) {
    return model_error(
        "the loss " + loss +
        " needs at least 1 class, but the number of outputs is 0; specify the number of classes");
  }
  if (spec.loss == LossKind::Reconstruction && spec.outputs != 0 && spec.outputs != inputs) {
    return model_error("model loss " + loss + " needs as many outputs as inputs (" +
                       std::to_string(inputs) + "), but outputs is " +
                       std::to_string(spec.outputs) + "; leave it out");
  }
  return spec.outputs == 0 ? inputs : spec.outputs;
}

Status check_outputs(const ModelSpec& spec, const Shape& shape, std::size_t wanted) {
  if (elements_of(shape) == wanted || external_parameters(spec) > 0) return {};
  const std::string text = shape_text(shape), needed = std::to_string(wanted);
  const std::string loss(loss_kind_name(spec.loss));
  if (spec.layers.empty()) {
    return model_error("a model without layers has as many outputs as inputs (" + text +
                       "), but the loss " + loss + " needs " + needed +
                       " outputs; add a dense layer with units = " + needed);
  }
  const LayerSpec& last = spec.layers.back();
  const std::string what_to_do = last.kind == LayerKind::Dense
                                     ? "; set its units to " + needed
                                     : "; end with a dense layer with units = " + needed;
  return model_error(layer_place(last, spec.layers.size() - 1) + ": is the last layer and gives " +
                     text + " outputs, but the loss " + loss + " needs " + needed + what_to_do);
}

/// True if a ReLU follows before any other activation or layer with parameters.
bool is_before_relu(const std::vector<LayerSpec>& layers, std::size_t index) {
  for (std::size_t i = index + 1; i < layers.size(); ++i) {
    const LayerType& type = layer_type(layers[i].kind);
    if (type.has_parameters || type.is_activation) return layers[i].kind == LayerKind::Relu;
  }
  return false;
}

/// The order in which layers are computed. A max-pool comes before the ReLU in front of it: the
/// result is the same, the ReLU has fewer values, and those before the pool are not needed again.
std::vector<std::size_t> computing_order(const std::vector<LayerSpec>& layers) {
  std::vector<std::size_t> order(layers.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  for (std::size_t i = 0; i + 1 < layers.size(); ++i) {
    const LayerKind next = layers[i + 1].kind;
    const bool is_pool = next == LayerKind::MaxPool || next == LayerKind::MaxPool1d;
    if (layers[i].kind == LayerKind::Relu && is_pool) std::swap(order[i], order[i + 1]);
  }
  return order;
}

/// Floats of a sample in a pipeline that computes the layers in their own order and shares no
/// memory. The parts of large batches are chosen by it, and with them the order of the sums in a
/// gradient, which therefore does not change when memory is saved. Layers that only reshape are
/// null.
std::size_t values_per_sample(const std::vector<const Layer*>& layers, std::size_t features) {
  std::size_t values = 0, width = features, widest = layers.empty() ? features : 0;
  bool keeps_input = true;
  for (const Layer* layer : layers) {
    if (layer == nullptr) continue;
    if (!layer->is_elementwise()) width = elements_of(layer->output_shape());
    if (!layer->is_elementwise() || keeps_input) values += width;
    widest = std::max(widest, width);
    keeps_input = layer->needs_output();
  }
  return values + 2 * widest;
}

/// Half the width of the uniform distribution for the initial values of a block.
float starting_bound(const LayerBlock& block, bool before_relu) {
  if (block.inputs == 0) return 0;
  return std::sqrt((before_relu ? 6.0F : 3.0F) / static_cast<float>(block.inputs));
}

}  // namespace

class Network::Body {
 public:
  Body(LossKind loss_kind, std::size_t features)
      : loss(loss_kind), features_count(features), pipeline(features) {}

  LossKind loss;
  std::size_t features_count;
  std::size_t values_per_sample = 0;
  Pipeline pipeline;
  std::vector<float> bounds;  ///< of the initial values of each block
  std::vector<float> sums;    ///< a gradient, if its pieces are sums over the parts of a batch

  std::size_t samples_at_once() const {
    return std::max<std::size_t>(1, kFlowMax / std::max<std::size_t>(1, values_per_sample));
  }
  void check(const BatchView& batch) const;
  double loss_of(const BatchView& part, std::span<const float> outputs, float scale,
                 std::span<float> gradient) const;
  /// Calls work(first sample, part) for parts of the batch that respect the memory limit.
  template <typename Work>
  void for_each_part(const BatchView& batch, Work work) const;
};

void Network::Body::check(const BatchView& batch) const {
  const std::size_t outputs = pipeline.outputs_count();
  SIGNET_CHECK(batch.features.size() == batch.size * features_count,
               "a batch has the features that the model was made for");
  if (loss == LossKind::SoftmaxCrossEntropy) {
    SIGNET_CHECK(batch.labels.size() == batch.size, "a classified batch has one label a sample");
    for (const std::int32_t label : batch.labels) {
      SIGNET_CHECK(label >= 0 && static_cast<std::size_t>(label) < outputs,
                   "a label is one of the model's classes");
    }
  }
  if (is_regression(loss)) {
    SIGNET_CHECK(batch.targets.size() == batch.size * outputs, "one target for each output");
  }
}

double Network::Body::loss_of(const BatchView& part, std::span<const float> outputs, float scale,
                              std::span<float> gradient) const {
  const std::size_t count = pipeline.outputs_count();
  switch (loss) {
    case LossKind::SoftmaxCrossEntropy:
      return softmax_cross_entropy(outputs, part.labels, scale, gradient, part.class_offsets);
    case LossKind::MeanSquaredError:
      return squared_error(outputs, part.targets, count, scale, gradient, part.target_deviation);
    case LossKind::MeanAbsoluteError:
      absolute_error_gradient(outputs, part.targets, count, scale, gradient);
      return absolute_error(outputs, part.targets, count, part.target_deviation);
    case LossKind::Reconstruction:
      return squared_error(outputs, part.features, count, scale, gradient);
  }
  SIGNET_CHECK(false, "a loss kind without a loss");
}

template <typename Work>
void Network::Body::for_each_part(const BatchView& batch, Work work) const {
  const std::size_t most = samples_at_once();
  const std::size_t parts = (batch.size + most - 1) / most;
  for (std::size_t i = 0, first = 0; i < parts; ++i) {
    // Parts of almost equal size, because small parts need more time per sample.
    const std::size_t count = (batch.size - first) / (parts - i);
    BatchView part;
    part.size = count;
    part.class_offsets = batch.class_offsets;
    part.features = batch.features.subspan(first * features_count, count * features_count);
    if (loss == LossKind::SoftmaxCrossEntropy && !batch.labels.empty())
      part.labels = batch.labels.subspan(first, count);
    if (is_regression(loss) && !batch.targets.empty()) {
      const std::size_t outputs = pipeline.outputs_count();
      part.targets = batch.targets.subspan(first * outputs, count * outputs);
      part.target_deviation = batch.target_deviation;
    }
    work(first, part);
    first += count;
  }
}

Network::Network() = default;
Network::Network(Network&&) noexcept = default;
Network& Network::operator=(Network&&) noexcept = default;
Network::~Network() = default;

Result<Network> Network::create(const ModelSpec& spec) {
  if (const auto status = check_input(spec.input); !status) return status.error();
  const std::size_t features = elements_of(spec.input);
  const auto wanted = wanted_outputs(spec, features);
  if (!wanted) return wanted.error();

  Network network;
  network.body_ = std::make_unique<Body>(spec.loss, features);
  Shape shape = spec.input;
  std::vector<const Layer*> computed(spec.layers.size());
  for (const std::size_t i : computing_order(spec.layers)) {
    auto layer = make_layer(spec.layers[i], shape, i);
    if (!layer) return layer.error();
    shape = (*layer)->output_shape();
    if ((*layer)->only_reshapes()) continue;
    computed[i] = layer->get();
    const auto status = network.append(std::move(*layer), spec.layers, i);
    if (!status) return status.error();
  }
  if (const auto status = check_outputs(spec, shape, *wanted); !status) return status.error();
  network.body_->values_per_sample = values_per_sample(computed, features);
  return network;
}

Status Network::append(std::unique_ptr<Layer> layer, const std::vector<LayerSpec>& specs,
                       std::size_t index) {
  const std::size_t before = dimension_;
  const std::string prefix =
      std::to_string(index) + "." + std::string(layer_kind_name(specs[index].kind)) + ".";
  for (const LayerBlock& block : layer->blocks()) {
    const std::size_t size = elements_of(block.shape);
    if (size > kElementsMax - dimension_) {
      return model_error(layer_place(specs[index], index) +
                         ": with this layer, the model has more than the " +
                         std::to_string(kElementsMax) + " parameters allowed");
    }
    blocks_.push_back({prefix + std::string(block.role), block.shape, dimension_, size});
    body_->bounds.push_back(starting_bound(block, is_before_relu(specs, index)));
    dimension_ += size;
  }
  if (!specs[index].trainable) frozen_.add(before, dimension_ - before);
  body_->pipeline.add(std::move(layer), dimension_ - before, specs[index].trainable);
  return {};
}

ModelSpec board_model(ModelSpec spec) {
  for (LayerSpec& layer : spec.layers) layer.trainable = layer.trainable || layer.local;
  return spec;
}

bool has_local_layers(const ModelSpec& spec) {
  return std::ranges::any_of(spec.layers, &LayerSpec::local);
}

FrozenPart frozen_part(const ModelSpec& spec) {
  if (std::ranges::all_of(spec.layers, &LayerSpec::trainable)) return {};
  const auto network = Network::create(spec);
  SIGNET_CHECK(network, "the model was checked before");
  return network->frozen();
}

std::size_t Network::outputs_count() const {
  return body_->pipeline.outputs_count();
}

std::size_t Network::scratch_bytes(std::size_t samples) const {
  return std::min(samples, body_->samples_at_once()) * body_->pipeline.floats_per_sample() *
         sizeof(float);
}

std::vector<float> Network::initial_parameters(std::uint64_t seed) const {
  std::vector<float> parameters(dimension_, 0.0F);
  for (std::size_t i = 0; i < blocks_.size(); ++i) {
    const float bound = body_->bounds[i];
    if (bound == 0) continue;
    Rng rng(mix(seed, i));
    const auto block = std::span(parameters).subspan(blocks_[i].offset, blocks_[i].size);
    // 2 u - 1 is exact; only the product is rounded.
    for (float& parameter : block) parameter = (2 * rng.uniform() - 1) * bound;
  }
  return parameters;
}

template <typename Gradient>
double Network::add_gradient(std::span<const float> parameters, const BatchView& batch,
                             std::uint64_t noise_seed, const Gradient& gradient) {
  SIGNET_CHECK(batch.size > 0, "the mean loss of no samples is undefined");
  SIGNET_CHECK(parameters.size() == dimension_, "one value for each parameter of the model");
  body_->check(batch);
  const float scale = 1.0F / static_cast<float>(batch.size);
  double loss = 0;
  body_->for_each_part(batch, [&](std::size_t first, const BatchView& part) {
    const Pass pass{part.size, first, true, noise_seed};
    Pipeline& pipeline = body_->pipeline;
    const auto outputs = pipeline.forward(pass, parameters, part.features);
    loss += body_->loss_of(part, outputs, scale, pipeline.output_gradient(part.size));
    pipeline.backward(pass, parameters, part.features, gradient);
  });
  return loss / static_cast<double>(batch.size);
}

double Network::loss_and_gradient(std::span<const float> parameters, const BatchView& batch,
                                  std::uint64_t noise_seed, std::span<float> gradient) {
  SIGNET_CHECK(gradient.size() == trained_count(), "one gradient for each trained parameter");
  return add_gradient(parameters, batch, noise_seed, gradient);
}

double Network::loss_and_pieces(std::span<const float> parameters, const BatchView& batch,
                                std::uint64_t noise_seed, const GradientPieces& take) {
  if (batch.size <= body_->samples_at_once())
    return add_gradient(parameters, batch, noise_seed, take);
  body_->sums.resize(trained_count());
  const double loss = loss_and_gradient(parameters, batch, noise_seed, body_->sums);
  take(body_->sums);
  return loss;
}

double Network::add_clipped_gradients(std::span<const float> parameters, const BatchView& batch,
                                      std::uint64_t noise_seed, double scale,
                                      std::span<float> sum) {
  SIGNET_CHECK(parameters.size() == dimension_, "one value for each parameter of the model");
  SIGNET_CHECK(sum.size() == trained_count(), "one sum for each trained parameter");
  body_->check(batch);
  double loss = 0;
  body_->for_each_part(batch, [&](std::size_t first, const BatchView& part) {
    const Pass pass{part.size, first, true, noise_seed};
    Pipeline& pipeline = body_->pipeline;
    const auto outputs = pipeline.forward(pass, parameters, part.features);
    loss += body_->loss_of(part, outputs, 1.0F, pipeline.output_gradient(part.size));
    pipeline.add_clipped(pass, parameters, part.features, scale, sum);
  });
  return loss;
}

void Judgement::add(const Judgement& other) {
  samples += other.samples;
  correct += other.correct;
  loss_sum += other.loss_sum;
  error_sum += other.error_sum;
}

ModelScore Judgement::score(LossKind kind) const {
  ModelScore score;
  if (samples == 0) return score;
  if (kind == LossKind::SoftmaxCrossEntropy) score.accuracy = accuracy();
  score.loss = loss();
  if (is_regression(kind)) score.mean_error = error_sum / static_cast<double>(samples);
  return score;
}

Judgement Network::judge(std::span<const float> parameters, const BatchView& batch,
                         std::span<std::int32_t> found) {
  SIGNET_CHECK(parameters.size() == dimension_, "one value for each parameter of the model");
  SIGNET_CHECK(found.empty() || found.size() == batch.size, "a place for each sample's class");
  body_->check(batch);
  Judgement judgement;
  judgement.samples = batch.size;
  BatchView plain = batch;
  plain.class_offsets = {};
  body_->for_each_part(plain, [&](std::size_t first, const BatchView& part) {
    const Pass pass{part.size, first, false, 0};
    Pipeline& pipeline = body_->pipeline;
    const auto outputs = pipeline.forward(pass, parameters, part.features);
    if (body_->loss == LossKind::SoftmaxCrossEntropy) {
      judgement.correct += count_hits(outputs, part.labels);
      if (!found.empty()) largest_outputs(outputs, found.subspan(first, part.size));
    }
    if (is_regression(body_->loss))
      judgement.error_sum +=
          absolute_error(outputs, part.targets, outputs_count(), part.target_deviation);
    judgement.loss_sum += body_->loss_of(part, outputs, 1.0F, pipeline.output_gradient(part.size));
  });
  return judgement;
}

void Network::predict(std::span<const float> parameters, std::span<const float> features,
                      std::span<float> outputs) {
  SIGNET_CHECK(parameters.size() == dimension_, "one value for each parameter of the model");
  BatchView batch;
  batch.size = features.size() / body_->features_count;
  batch.features = features;
  SIGNET_CHECK(features.size() == batch.size * body_->features_count &&
                   outputs.size() == batch.size * outputs_count(),
               "whole samples, and a place for each output");
  body_->for_each_part(batch, [&](std::size_t first, const BatchView& part) {
    const auto found =
        body_->pipeline.forward({part.size, first, false, 0}, parameters, part.features);
    std::copy(found.begin(), found.end(),
              outputs.begin() + static_cast<std::ptrdiff_t>(first * outputs_count()));
  });
}

}  // namespace signet
