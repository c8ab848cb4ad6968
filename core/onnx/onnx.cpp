#include "core/onnx/onnx.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <vector>

#include "core/base/version.hpp"
#include "core/data/derived/changes.hpp"
#include "core/input/formats/format.hpp"
#include "core/model/layers/ramps.hpp"
#include "core/onnx/anomaly_graph.hpp"
#include "core/onnx/derived_graph.hpp"
#include "core/onnx/graph_writer.hpp"
#include "core/onnx/media_graph.hpp"

namespace signet {
namespace onnx_detail {

/// Describes a value with any number of samples.
void add_value_info(pbf_writer& graph, GraphField field, const std::string& name,
                    const std::vector<std::size_t>& sample) {
  constexpr int kName = 1, kType = 2, kTensorType = 1, kElementType = 1, kShape = 2, kEntry = 1,
                kSize = 1, kSymbol = 2;
  pbf_writer info(graph, field);
  info.add_string(kName, name);
  pbf_writer type(info, kType);
  pbf_writer tensor(type, kTensorType);
  tensor.add_int32(kElementType, kFloat);
  pbf_writer shape(tensor, kShape);
  {
    pbf_writer samples(shape, kEntry);
    samples.add_string(kSymbol, "samples");
  }
  for (const std::size_t size : sample) {
    pbf_writer entry(shape, kEntry);
    entry.add_int64(kSize, to_int(size));
  }
}

/// Shape of constants with one entry for all values, or one for each value of a sample. Without a
/// dimension for the samples, which OpenCV would interpret as another batch.
std::vector<std::size_t> constant_shape(std::size_t entries,
                                        const std::vector<std::size_t>& sample) {
  return entries == 1 ? std::vector<std::size_t>{1} : sample;
}

std::vector<float> reciprocals(std::vector<float> values) {
  for (float& value : values) value = 1.0F / value;
  return values;
}

void add_inputs(GraphWriter& graph, const ModelCard& card, bool missing) {
  const std::vector<float>& mean = card.normalisation.mean;
  const auto shape = constant_shape(mean.size(), card.model.input);
  const auto format = find_format(card.data.format);
  const std::string input = graph.current();
  if (!card.data.series.derives())
    add_logarithms(graph, card.data.table, card.feature_names, card.model.input);
  if (missing && (!format || (*format)->supports("missing"))) {
    const std::string present = graph.current();
    const std::vector<float> values = card.missing_values();
    const std::string filler =
        graph.constant("missing", constant_shape(values.size(), card.model.input), values);
    graph.add_node("Equal", {input, input});  // false only for NaN
    graph.add_node("Where", {graph.current(), present, filler});
    std::size_t count = 0;
    for (const std::vector<float>& code : card.missing_codes()) {
      const std::string before = graph.current();
      graph.add_node("Equal", {input, graph.constant("code" + std::to_string(count++),
                                                     card.model.input, code)});
      graph.add_node("Where", {graph.current(), filler, before});
    }
  }
  add_clipping(graph, input_limits(card), card.model.input);
  if (!mean.empty()) {
    graph.add("Sub", {graph.constant("mean", shape, mean)});
    graph.add("Mul", {graph.constant("scale", shape, reciprocals(card.normalisation.deviation))});
  }
  if (card.data.series.derive != Derive::Changes) return;
  std::vector<float> seen(card.inputs_count(), 1);
  hide_inputs(card.data.target_columns.size(), card.normalisation, seen.size(), seen);
  graph.add("Mul", {graph.constant("seen", card.model.input, seen)});
}

void add_ramps(GraphWriter& graph, std::size_t count) {
  std::vector<std::string> parts{graph.current()};
  for (std::size_t ramp = 0; ramp < count; ++ramp) {
    // HardSigmoid is clamp(alpha x + beta, 0, 1). Older versions of OpenCV cannot read Clip.
    graph.add_node("HardSigmoid", {parts[0]}, {}, "",
                   {{"alpha", kRampSlope / 2}, {"beta", (ramp_offset(ramp, count) + 1) / 2}});
    graph.add("Mul", {graph.scalar(graph.current() + "_factor", 2)});
    graph.add("Add", {graph.scalar(graph.current() + "_offset", -1)});
    parts.push_back(graph.current());
  }
  graph.add_node("Concat", parts, {{"axis", {1}, false}});
}

/// Adds all layers with their parameters, which have the order of the layers.
void add_layers(GraphWriter& graph, const ModelView& model) {
  const auto& blocks = model.network.blocks();
  const auto& layers = model.card.model.layers;
  std::size_t next = 0;
  for (std::size_t i = 0; i < layers.size(); ++i) {
    std::vector<std::string> weights;
    const std::string prefix = std::to_string(i) + ".";
    for (; next < blocks.size() && blocks[next].name.starts_with(prefix); ++next) {
      auto shape = blocks[next].shape;
      // Samples in the graph have the height 1.
      if (is_one_dimensional(layers[i].kind) && shape.size() == 3) shape.insert(shape.end() - 1, 1);
      weights.push_back(
          graph.constant(blocks[next].name, shape,
                         model.parameters.subspan(blocks[next].offset, blocks[next].size)));
    }
    const LayerType& type = layer_type(layers[i].kind);
    if (layers[i].kind == LayerKind::Ramps) add_ramps(graph, layers[i].units);
    if (type.onnx == nullptr) continue;
    const OnnxOperator node = type.onnx(layers[i]);
    graph.add(node.name, weights, node.attributes);
  }
}

void flatten(GraphWriter& graph) {
  graph.add("Flatten", {}, {{"axis", {1}, false}});
}

/// value * deviation + mean, named `output`.
void add_scale(GraphWriter& graph, const std::string& name, const Normalisation& scale,
               const std::string& output) {
  const std::size_t entries = scale.mean.size();
  if (entries == 0) return graph.add("Identity", {}, {}, output);
  const auto shape = constant_shape(entries, {entries});
  graph.add("Mul", {graph.constant(name + "_deviation", shape, scale.deviation)});
  graph.add("Add", {graph.constant(name + "_mean", shape, scale.mean)}, {}, output);
}

void add_targets(GraphWriter& graph, const ModelCard& card, const std::string& last_values) {
  const std::string name = card.rests_at_zero.empty() ? "targets" : "unbounded";
  add_scale(graph, "target", card.target_normalisation, last_values.empty() ? name : "changes");
  if (!last_values.empty()) graph.add("Add", {last_values}, {}, name);
  if (card.rests_at_zero.empty()) return;
  // OpenCV has no Max with a constant.
  std::vector<float> factors(card.model.outputs);
  for (std::size_t i = 0; i < factors.size(); ++i)
    factors[i] = card.rests_at_zero[i % card.rests_at_zero.size()] ? -1 : 0;
  graph.add("Mul", {graph.constant("resting", {factors.size()}, factors)});
  graph.add("Relu");
  graph.add("Add", {name}, {}, "targets");
}

/// Adds the conversion of the last layer's outputs, which depends on the loss. `inputs` is the name
/// of the normalised inputs; for `last_values`, see DerivedGraph.
void add_outputs(GraphWriter& graph, const ModelCard& card, const std::string& inputs,
                 const std::string& last_values) {
  flatten(graph);
  if (card.model.loss == LossKind::SoftmaxCrossEntropy)
    return graph.add("Softmax", {}, {{"axis", {1}, false}}, "probabilities");
  if (is_regression(card.model.loss)) return add_targets(graph, card, last_values);
  const std::string found = graph.current();
  add_scale(graph, "output", card.normalisation, "reconstruction");
  if (!card.baseline.empty()) return add_baseline_score(graph, card.baseline, inputs, found);
  graph.go_on_from(inputs);
  flatten(graph);
  graph.add("Sub", {found});
  graph.add("Mul", {graph.current()});
  // The mean as a matrix product, because readers support different forms of ReduceMean.
  const std::size_t width = card.inputs_count();
  const std::vector<float> share(width, 1.0F / static_cast<float>(width));
  graph.add("MatMul", {graph.constant("share", {width, 1}, share)}, {}, "score");
}

void add_graph(pbf_writer& file, const ModelView& model, bool missing) {
  const ModelCard& card = model.card;
  const std::size_t outputs = model.network.outputs_count();
  pbf_writer graph(file, kGraph);
  GraphWriter nodes(graph, "input");
  const auto [sample, last_values] = card.data.series.derives()
                                         ? add_derived_inputs(nodes, card, missing)
                                         : DerivedGraph{add_media_features(nodes, card)};
  add_inputs(nodes, card, missing);
  const std::string inputs = nodes.current();
  add_layers(nodes, model);
  add_outputs(nodes, card, inputs, last_values);
  graph.add_string(kGraphName, card.job.empty() ? "signet" : card.job);
  add_value_info(graph, kInput, "input", sample);
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy:
      return add_value_info(graph, kOutput, "probabilities", {outputs});
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError: return add_value_info(graph, kOutput, "targets", {outputs});
    case LossKind::Reconstruction: break;
  }
  add_value_info(graph, kOutput, "reconstruction", {outputs});
  add_value_info(graph, kOutput, "score", {1});
}

}  // namespace onnx_detail

std::string to_onnx(const ModelView& model, bool missing) {
  using namespace onnx_detail;
  std::string bytes;
  bytes.reserve(model.parameters.size() * sizeof(float) + 65536);
  pbf_writer file(bytes);
  file.add_int64(kIrVersion, 8);
  file.add_string(kProducer, "signet");
  file.add_string(kProducerVersion, kVersion);
  add_graph(file, model, missing);
  {
    constexpr int kVersionField = 2;
    pbf_writer operators(file, kOpset);
    operators.add_string(1, "");
    operators.add_int64(kVersionField, 13);
  }
  for (const auto& [key, value] : to_metadata(model.card)) {
    if (key == "held_out_errors") continue;  // The graph has no intervals.
    pbf_writer entry(file, kMetadata);
    entry.add_string(1, key);
    entry.add_string(2, value);
  }
  return bytes;
}

}  // namespace signet
