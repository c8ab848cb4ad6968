#include "core/onnx/onnx.hpp"

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <protozero/pbf_writer.hpp>

#include "core/base/version.hpp"
#include "core/input/formats/format.hpp"
#include "core/model/layers/layer_type.hpp"

namespace signet {
namespace onnx_detail {

using protozero::pbf_writer;

// Field numbers of onnx.proto.
// NOLINTBEGIN(readability-identifier-naming): unscoped, so that they are named as constants.
enum ModelField {
  kIrVersion = 1,
  kProducer = 2,
  kProducerVersion = 3,
  kGraph = 7,
  kOpset = 8,
  kMetadata = 14
};
enum GraphField { kNode = 1, kGraphName = 2, kInitializer = 5, kInput = 11, kOutput = 12 };
enum NodeField { kNodeInput = 1, kNodeOutput = 2, kNodeName = 3, kOperator = 4, kAttribute = 5 };
enum AttributeField { kAttributeName = 1, kInteger = 3, kIntegers = 8, kAttributeType = 20 };
enum TensorField { kDimension = 1, kDataType = 2, kTensorName = 8, kRawData = 9 };
// NOLINTEND(readability-identifier-naming)

constexpr std::int32_t kFloat = 1;                           // TensorProto.DataType
constexpr std::int32_t kIntegerType = 2, kIntegersType = 7;  // AttributeProto.AttributeType

std::int64_t to_int(std::size_t size) {
  return static_cast<std::int64_t>(size);
}

/// Writes a sequence of operators, each applied to the output of the previous one.
class GraphWriter {
 public:
  GraphWriter(pbf_writer& graph, std::string input) : graph_(graph), current_(std::move(input)) {}

  const std::string& current() const { return current_; }
  void go_on_from(std::string name) { current_ = std::move(name); }

  /// With `output` "", a name is generated. Constants and other inputs follow the current value.
  void add(std::string_view op, const std::vector<std::string>& more = {},
           const std::vector<OnnxAttribute>& attributes = {}, std::string output = "") {
    std::vector<std::string> inputs{current_};
    inputs.insert(inputs.end(), more.begin(), more.end());
    add_node(op, inputs, attributes, std::move(output));
  }

  void add_node(std::string_view op, const std::vector<std::string>& inputs,
                const std::vector<OnnxAttribute>& attributes = {}, std::string output = "") {
    if (output.empty()) output = "value" + std::to_string(count_);
    pbf_writer node(graph_, kNode);
    for (const std::string& input : inputs) node.add_string(kNodeInput, input);
    node.add_string(kNodeOutput, output);
    node.add_string(kNodeName, "node" + std::to_string(count_++));
    node.add_string(kOperator, op.data(), op.size());
    for (const OnnxAttribute& attribute : attributes) {
      pbf_writer entry(node, kAttribute);
      entry.add_string(kAttributeName, attribute.name.data(), attribute.name.size());
      for (const std::int64_t value : attribute.values)
        entry.add_int64(attribute.is_list ? kIntegers : kInteger, value);
      entry.add_int32(kAttributeType, attribute.is_list ? kIntegersType : kIntegerType);
    }
    current_ = std::move(output);
  }

  /// Adds a constant and returns its name, for add().
  std::string constant(std::string name, const std::vector<std::size_t>& shape,
                       std::span<const float> values) {
    pbf_writer tensor(graph_, kInitializer);
    for (const std::size_t size : shape) tensor.add_int64(kDimension, to_int(size));
    tensor.add_int32(kDataType, kFloat);
    tensor.add_string(kTensorName, name);
    tensor.add_bytes(kRawData, reinterpret_cast<const char*>(values.data()), values.size_bytes());
    return name;
  }

 private:
  pbf_writer& graph_;
  std::string current_;
  std::size_t count_ = 0;
};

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
  if (missing && (!format || (*format)->supports("missing"))) {
    const std::string input = graph.current();
    const std::vector<float> values = card.missing_values();
    const std::string filler =
        graph.constant("missing", constant_shape(values.size(), card.model.input), values);
    graph.add_node("Equal", {input, input});  // false only for NaN
    graph.add_node("Where", {graph.current(), input, filler});
    std::size_t count = 0;
    for (const std::vector<float>& code : card.missing_codes()) {
      const std::string before = graph.current();
      graph.add_node("Equal", {input, graph.constant("code" + std::to_string(count++),
                                                     card.model.input, code)});
      graph.add_node("Where", {graph.current(), filler, before});
    }
  }
  if (mean.empty()) return;
  graph.add("Sub", {graph.constant("mean", shape, mean)});
  graph.add("Mul", {graph.constant("scale", shape, reciprocals(card.normalisation.deviation))});
}

/// Adds all layers with their parameters, which have the order of the layers.
void add_layers(GraphWriter& graph, const TrainedModel& model) {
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
      weights.push_back(graph.constant(
          blocks[next].name, shape,
          std::span(model.parameters).subspan(blocks[next].offset, blocks[next].size)));
    }
    const LayerType& type = layer_type(layers[i].kind);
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

/// Adds the conversion of the last layer's outputs, which depends on the loss. `inputs` is the name
/// of the normalised inputs.
void add_outputs(GraphWriter& graph, const ModelCard& card, const std::string& inputs) {
  flatten(graph);
  if (card.model.loss == LossKind::SoftmaxCrossEntropy)
    return graph.add("Softmax", {}, {{"axis", {1}, false}}, "probabilities");
  if (card.model.loss == LossKind::MeanSquaredError)
    return add_scale(graph, "target", card.target_normalisation, "targets");
  const std::string found = graph.current();
  add_scale(graph, "output", card.normalisation, "reconstruction");
  graph.go_on_from(inputs);
  flatten(graph);
  graph.add("Sub", {found});
  graph.add("Mul", {graph.current()});
  // The mean as a matrix product, because readers support different forms of ReduceMean.
  const std::size_t width = card.inputs_count();
  const std::vector<float> share(width, 1.0F / static_cast<float>(width));
  graph.add("MatMul", {graph.constant("share", {width, 1}, share)}, {}, "score");
}

void add_graph(pbf_writer& file, const TrainedModel& model, bool missing) {
  const ModelCard& card = model.card;
  const std::size_t outputs = model.network.outputs_count();
  pbf_writer graph(file, kGraph);
  GraphWriter nodes(graph, "input");
  add_inputs(nodes, card, missing);
  const std::string inputs = nodes.current();
  add_layers(nodes, model);
  add_outputs(nodes, card, inputs);
  graph.add_string(kGraphName, card.job.empty() ? "signet" : card.job);
  add_value_info(graph, kInput, "input", card.model.input);
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy:
      return add_value_info(graph, kOutput, "probabilities", {outputs});
    case LossKind::MeanSquaredError: return add_value_info(graph, kOutput, "targets", {outputs});
    case LossKind::Reconstruction: break;
  }
  add_value_info(graph, kOutput, "reconstruction", {outputs});
  add_value_info(graph, kOutput, "score", {1});
}

}  // namespace onnx_detail

std::string to_onnx(const TrainedModel& model, bool missing) {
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
    pbf_writer entry(file, kMetadata);
    entry.add_string(1, key);
    entry.add_string(2, value);
  }
  return bytes;
}

}  // namespace signet
