#include "core/onnx/media_graph.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <numbers>
#include <numeric>
#include <span>
#include <string>

#include "core/backbone/plan.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/media_words.hpp"
#include "core/input/media/backbone_file.hpp"
#include "core/input/media/sound_shape.hpp"
#include "core/onnx/onnx.hpp"

namespace signet {
namespace onnx_detail {
namespace {

/// Writes a backbone with operators of version 13.
class BackboneWriter {
 public:
  BackboneWriter(GraphWriter& graph, const MediaSpec& media) : graph_(graph), media_(media) {}

  void write(BackboneGraph backbone) {
    shapes_ = fix_padding(backbone, media_.backbone_input[1], media_.backbone_input[2]);
    std::vector<float> factors, offsets;
    for (std::size_t channel = 0; channel < backbone.channels; ++channel) {
      const PixelMap map = pixel_map(media_.backbone_pixels.value_or(backbone.likely_pixels),
                                     channel, backbone.channels);
      factors.push_back(map.factor);
      offsets.push_back(map.offset);
    }
    scale(factors, offsets);
    values_.push_back({graph_.current(), backbone.channels});
    for (const BackboneNode& node : backbone.nodes) {
      graph_.go_on_from(values_[node.inputs[0]].name);
      add(node);
      values_.push_back({graph_.current(), node.channels});
    }
    graph_.add("Flatten", {}, {{"axis", {1}, false}});
  }

 private:
  struct Value {
    std::string name;
    std::size_t channels;
  };

  std::string constant(const std::vector<std::size_t>& shape, std::span<const float> values) {
    return graph_.constant("backbone" + std::to_string(constants_++), shape, values);
  }
  std::string scalar(float value) { return constant({}, {&value, 1}); }

  void scale(const std::vector<float>& factors, const std::vector<float>& offsets) {
    graph_.add("Mul", {constant({1, factors.size(), 1, 1}, factors)});
    graph_.add("Add", {constant({1, offsets.size(), 1, 1}, offsets)});
  }

  static std::vector<OnnxAttribute> window(const BackboneNode& node, const OnnxAttribute& more) {
    const WindowAxis &y = node.rows, &x = node.columns;
    return {{"kernel_shape", {to_int(y.kernel), to_int(x.kernel)}, true},
            {"strides", {to_int(y.stride), to_int(x.stride)}, true},
            {"pads", {to_int(y.before), to_int(x.before), to_int(y.after), to_int(x.after)}, true},
            more};
  }

  /// The share of a window that lies inside the input, of its part inside the padded input.
  static float inside_share(const WindowAxis& axis, std::size_t position, std::size_t size) {
    const std::size_t start = position * axis.stride, end = start + axis.kernel;
    const std::size_t inside = std::min(end, axis.before + size) - std::max(start, axis.before);
    return static_cast<float>(inside) /
           static_cast<float>(std::min(end, axis.before + size + axis.after) - start);
  }

  void pooling(const BackboneNode& node) {
    auto attributes = window(node, {"ceil_mode", {node.rounds_up ? 1 : 0}, false});
    if (node.op == BackboneOp::MaxPool) return graph_.add("MaxPool", {}, attributes);
    // Runtimes disagree on the divisor of an incomplete window if the padding counts.
    const bool corrects = node.counts_padding && node.rounds_up;
    attributes.push_back({"count_include_pad", {node.counts_padding && !corrects ? 1 : 0}, false});
    graph_.add("AveragePool", {}, attributes);
    if (!corrects) return;
    const MapShape &in = shapes_[node.inputs[0]], &out = shapes_[values_.size()];
    std::vector<float> shares;
    for (std::size_t y = 0; y < out.height; ++y)
      for (std::size_t x = 0; x < out.width; ++x)
        shares.push_back(inside_share(node.rows, y, in.height) *
                         inside_share(node.columns, x, in.width));
    graph_.add("Mul", {constant({1, 1, out.height, out.width}, shares)});
  }

  void convolution(const BackboneNode& node) {
    std::vector<float> weights(node.weights.size() / sizeof(float));
    std::memcpy(weights.data(), node.weights.data(), node.weights.size());
    const std::size_t inputs = values_[node.inputs[0]].channels / node.groups;
    graph_.add("Conv",
               {constant({node.channels, inputs, node.rows.kernel, node.columns.kernel}, weights),
                constant({node.channels}, node.bias)},
               window(node, {"group", {to_int(node.groups)}, false}));
  }

  void activation(const BackboneActivation& function) {
    using Kind = BackboneActivation::Kind;
    const std::string x = graph_.current();
    if (function.kind == Kind::Clip && function.a == 0 && std::isinf(function.b) && function.b > 0)
      return graph_.add("Relu");
    if (function.kind == Kind::Clip)
      return graph_.add("Clip", {scalar(function.a), scalar(function.b)});
    if (function.kind == Kind::Sigmoid || function.kind == Kind::Swish) {
      graph_.add("Sigmoid");
    } else {
      graph_.add_with_numbers("HardSigmoid", {{"alpha", function.a}, {"beta", function.b}});
    }
    if (function.kind == Kind::Swish || function.kind == Kind::HardSwish)
      graph_.add_node("Mul", {x, graph_.current()});
  }

  void add(const BackboneNode& node) {
    std::vector<std::string> others;
    for (std::size_t i = 1; i < node.inputs.size(); ++i)
      others.push_back(values_[node.inputs[i]].name);
    switch (node.op) {
      case BackboneOp::Conv: return convolution(node);
      case BackboneOp::Activation: return activation(node.activation);
      case BackboneOp::Scale: return scale(node.scale, node.bias);
      case BackboneOp::Add: return graph_.add("Add", others);
      case BackboneOp::Mul: return graph_.add("Mul", others);
      case BackboneOp::MaxPool:
      case BackboneOp::AveragePool: return pooling(node);
      case BackboneOp::Mean: return graph_.add("GlobalAveragePool");
      case BackboneOp::Concat: return graph_.add("Concat", others, {{"axis", {1}, false}});
    }
  }

  GraphWriter& graph_;
  const MediaSpec& media_;
  std::vector<Value> values_;
  std::vector<MapShape> shapes_;  // of all values
  std::size_t constants_ = 0;
};

/// Subtracting the mean under the window is linear, so that it can be part of a wave's weights.
void remove_offset(std::span<float> wave, const std::vector<float>& window) {
  const double share = std::accumulate(wave.begin(), wave.end(), 0.0) /
                       std::accumulate(window.begin(), window.end(), 0.0);
  for (std::size_t i = 0; i < wave.size(); ++i)
    wave[i] -= static_cast<float>(share * double{window[i]});
}

/// The transform is a convolution, with a channel for the real and the imaginary part of each bin.
void add_band_powers(GraphWriter& graph, const SoundSpec& sound) {
  const SoundFrames sizes = frames_of(sound);
  const std::vector<float> window = frame_window(sound);
  const std::size_t parts = 2 * sizes.bins();
  std::vector<float> waves;
  for (std::size_t part = 0; part < parts; ++part)
    for (std::size_t i = 0; i < sizes.frame; ++i) {
      const std::size_t turned = part / 2 * i % sizes.transform;
      const double angle =
          2 * std::numbers::pi * static_cast<double>(turned) / static_cast<double>(sizes.transform);
      waves.push_back(window[i] *
                      static_cast<float>(part % 2 == 0 ? std::cos(angle) : std::sin(angle)));
    }
  for (std::size_t part = 0; sound.removes_offset && part < parts; ++part)
    remove_offset(std::span(waves).subspan(part * sizes.frame, sizes.frame), window);
  graph.add("Conv", {graph.constant("waves", {parts, 1, 1, sizes.frame}, waves)},
            {{"kernel_shape", {1, to_int(sizes.frame)}, true},
             {"strides", {1, to_int(sizes.frame_step)}, true}});
  graph.add("Mul", {graph.current()});
  std::vector<float> weights;
  for (const MelBand& band : mel_bands(sound)) {
    const std::size_t begin = weights.size();
    weights.resize(begin + 2 * band.first_bin);
    for (const float weight : band.weights) weights.insert(weights.end(), 2, weight);
    weights.resize(begin + parts);
  }
  graph.add("Conv", {graph.constant("bands", {sound.bands, parts, 1, 1}, weights)},
            {{"kernel_shape", {1, 1}, true}});
}

void add_spectrogram(GraphWriter& graph, const ModelCard& card) {
  const SoundSpec& sound = card.data.media.sound;
  const auto at_least = [&](const char* name, float least) {
    graph.add("Max", {graph.constant(name, {1}, {&least, 1})});
  };
  add_band_powers(graph, sound);
  if (!sound.keeps_loudness) {
    const std::string powers = graph.current();
    graph.add("ReduceMax", {}, {{"axes", {1, 2, 3}, true}});
    at_least("least_peak", kPeakMin);
    graph.add_node("Div", {powers, graph.current()});
  }
  at_least("least_power", sound.keeps_loudness ? kPowerMin : kShareMin);
  graph.add("Log");
  if (card.model.input.size() == 1) return graph.add("Flatten", {}, {{"axis", {1}, false}});
  if (card.model.input != sound_shape(sound))
    graph.add("Transpose", {}, {{"perm", {0, 2, 1, 3}, true}});
}

}  // namespace

std::vector<std::size_t> add_media_features(GraphWriter& graph, const ModelCard& card) {
  const MediaSpec& media = card.data.media;
  if (media.has_backbone()) {
    BackboneWriter(graph, media).write(*backbone_graph_of(media));
    return media.backbone_input;
  }
  if (card.data.format != kAudioFormat) return card.model.input;
  add_spectrogram(graph, card);
  return {1, 1, frames_of(media.sound).clip};
}

}  // namespace onnx_detail

Status check_for_onnx(const ModelCard& card) {
  const MediaSpec& media = card.data.media;
  std::size_t features = card.inputs_count();
  if (media.has_backbone()) {
    const auto graph = backbone_graph_of(media);
    if (!graph) return graph.error();
    const auto plan = plan_backbone(*graph, media.backbone_input[1], media.backbone_input[2]);
    if (!plan) return plan.error();
    features = graph->features();
  } else if (card.data.format == kAudioFormat) {
    features = element_count(sound_shape(media.sound)).value_or(0);
  }
  if (features == card.inputs_count()) return {};
  return Error{ErrorKind::Mismatch,
               "the model's layers do not accept the " + std::to_string(features) +
                   " features that are computed from each sound or photo; the file is damaged"};
}

}  // namespace signet
