#include "core/backbone/graph.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/backbone/needed_nodes.hpp"
#include "core/backbone/onnx_file.hpp"
#include "core/backbone/pixel_guess.hpp"
#include "core/base/cause.hpp"
#include "core/base/check.hpp"
#include "core/base/text.hpp"
#include "core/data/array.hpp"
#include "core/data/settings/media_words.hpp"

namespace signet {
namespace graph_detail {

using onnx_file::Node;
using onnx_file::Tensor;
using Integers = std::vector<std::int64_t>;
using Kind = BackboneActivation::Kind;

constexpr std::int64_t kWindowMax = 64, kChannelsMax = 65536;
/// Limits of all nodes together, which may share their constants.
constexpr std::uint64_t kAllChannelsMax = 1 << 22, kAllWeightsMax = kBackboneBytesMax / 4;
constexpr float kInfinity = std::numeric_limits<float>::infinity();
constexpr const char* kRemedy = "; docs/sound.md lists the networks and operators that work";

/// Converts the nodes of a file in order, and keeps the first error.
class GraphReader {
 public:
  explicit GraphReader(const onnx_file::Model& model) : model_(model) {
    for (const auto& [name, tensor] : model.tensors) constants_[name] = &tensor;
  }

  Result<BackboneGraph> read() {
    const onnx_file::Port* input = only_input(model_);
    if (input == nullptr) return no_picture();
    const NeededNodes needed = needed_nodes(model_, input->name);
    if (auto known = check_operators(needed.nodes); !known) return known.error();
    if (!begin(*input, needed.nodes)) return no_picture();
    for (const Node* node : needed.nodes) {
      node_ = node;
      is_last_ = node == needed.nodes.back();
      const Convert convert = find_operator(*node);
      SIGNET_CHECK(convert != nullptr, "the operators have been checked");
      (this->*convert)();
      if (error_) return *error_;
    }
    const auto result = values_.find(needed.result);
    if (result == values_.end() || graph_.nodes.empty()) return onnx_file::damaged();
    if (result->second != graph_.nodes.size() || graph_.nodes.back().op != BackboneOp::Mean)
      graph_.nodes.push_back({BackboneOp::Mean, {result->second}, channels_of(result->second)});
    graph_.likely_pixels = guess_pixels(graph_, !channels_last_.empty());
    return std::move(graph_);
  }

 private:
  using Convert = void (GraphReader::*)();

  static Convert find_operator(const Node& node) {
    using Self = GraphReader;
    static constexpr std::pair<std::string_view, Convert> kOperators[] = {
        {"Add", &Self::arithmetic},
        {"AveragePool", &Self::pool},
        {"BatchNormalization", &Self::batch_norm},
        {"Clip", &Self::clip},
        {"Concat", &Self::concat},
        {"Constant", &Self::constant},
        {"Conv", &Self::conv},
        {"Div", &Self::arithmetic},
        {"Dropout", &Self::identity},
        {"GlobalAveragePool", &Self::mean},
        {"HardSigmoid", &Self::activation},
        {"HardSwish", &Self::activation},
        {"Identity", &Self::identity},
        {"MaxPool", &Self::pool},
        {"Mul", &Self::arithmetic},
        {"ReduceMean", &Self::mean},
        {"Relu", &Self::activation},
        {"Sigmoid", &Self::activation},
        {"Sub", &Self::arithmetic},
        {"Sum", &Self::arithmetic},
        {"Transpose", &Self::transpose}};
    if (!node.domain.empty() && node.domain != "ai.onnx") return nullptr;
    for (const auto& [name, convert] : kOperators)
      if (name == node.op) return convert;
    return nullptr;
  }

  static Status check_operators(const std::vector<const Node*>& nodes) {
    constexpr std::size_t named_max = 12;
    std::set<std::string_view> unknown;
    for (const Node* node : nodes)
      if (find_operator(*node) == nullptr && unknown.size() < named_max) unknown.insert(node->op);
    if (unknown.empty()) return {};
    std::string names;
    for (const auto name : unknown) names += (names.empty() ? "" : ", ") + quoted_text(name);
    return Error{
        ErrorKind::Mismatch,
        "has unsupported operators before its last global average pooling: " + names + kRemedy};
  }

  static Error no_picture() {
    return {ErrorKind::Mismatch, std::string("has unsupported inputs: it must have exactly one, of "
                                             "shape [batch, 1 or 3 channels, height, width]") +
                                     kRemedy};
  }

  /// Networks of TensorFlow take the channels last, and have a Transpose before their first
  /// convolution.
  bool begin(const onnx_file::Port& input, const std::vector<const Node*>& nodes) {
    Integers shape = input.shape;
    if (shape.size() != 4) return false;
    const bool transposes = std::ranges::any_of(nodes, [](const Node* node) {
      const auto order = node->attributes.find("perm");
      return node->op == "Transpose" && order != node->attributes.end() &&
             order->second.integers == Integers{0, 3, 1, 2};
    });
    if (transposes && (shape[3] == 1 || shape[3] == 3)) {
      shape = {shape[0], shape[3], shape[1], shape[2]};
      channels_last_[input.name] = 0;
    } else {
      values_[input.name] = 0;
    }
    if (shape[1] != 1 && shape[1] != 3) return false;
    graph_.channels = static_cast<std::size_t>(shape[1]);
    const auto fits = [](std::int64_t side) {
      return side > 0 && side <= std::int64_t{kBackboneSideMax};
    };
    if (!fits(shape[2]) || !fits(shape[3])) return true;
    graph_.height = static_cast<std::size_t>(shape[2]);
    graph_.width = static_cast<std::size_t>(shape[3]);
    return true;
  }

  /// Returns `holds`.
  bool need(bool holds, const char* otherwise, ErrorKind kind = ErrorKind::Mismatch) {
    if (!holds && !error_)
      error_ = Error{
          kind,
          "the operator " + std::string(node_->op) + " that computes " +
              quoted_text(node_->outputs[0]) + " " + otherwise +
              (kind == ErrorKind::Mismatch ? kRemedy : "; the file is damaged, export it again"),
          kind == ErrorKind::Mismatch ? Cause::None : Cause::Damaged};
    return holds;
  }
  bool check(bool holds, const char* otherwise) {
    return need(holds, otherwise, ErrorKind::Malformed);
  }

  // ---------------------------------------------------------------- inputs and attributes

  std::string_view input(std::size_t i) const {
    return i < node_->inputs.size() ? node_->inputs[i] : std::string_view();
  }
  std::size_t channels_of(std::size_t value) const {
    return value == 0 ? graph_.channels : graph_.nodes[value - 1].channels;
  }
  std::size_t value(std::size_t i) {
    const auto found = values_.find(input(i));
    return need(found != values_.end(), "has an input that is not a feature map") ? found->second
                                                                                  : 0;
  }

  /// A constant input of finite floats; null after an error.
  const Tensor* float_tensor(std::size_t i) {
    const auto found = constants_.find(input(i));
    if (!need(found != constants_.end(), "has an input that should be constant")) return nullptr;
    const Tensor& tensor = *found->second;
    if (!need(tensor.type == onnx_file::kFloat32, "has constants that are not float32") ||
        !need(!tensor.is_external, "has constants in another file"))
      return nullptr;
    std::uint64_t count = 1;
    for (const std::int64_t size : tensor.shape)
      count = size < 1 || size > kChannelsMax
                  ? 0
                  : std::min(count * static_cast<std::uint64_t>(size), kAllWeightsMax + 1);
    if (!check(count > 0 && count * sizeof(float) == tensor.raw.size(),
               "has constants whose size does not match their shape") ||
        !need((weights_ += count) <= kAllWeightsMax, "exceeds the limit on weights"))
      return nullptr;
    bool usable = true;
    for (std::size_t k = 0; k < count; ++k) {
      const float number = float_at(tensor, k);
      usable &= node_->op == "Clip" ? !std::isnan(number) : std::isfinite(number);
    }
    return check(usable, "has constants that are not finite") ? &tensor : nullptr;
  }
  static float float_at(const Tensor& tensor, std::size_t i) {
    return load_number<float>(view_bytes(tensor.raw).data() + i * sizeof(float), false);
  }

  /// A constant input with one value, or one for each of `count`.
  std::vector<float> floats(std::size_t i, std::size_t count) {
    std::vector<float> values(count);
    const Tensor* tensor = float_tensor(i);
    if (tensor == nullptr) return values;
    const std::size_t given = tensor->raw.size() / sizeof(float);
    if (need(given == 1 || given == count, "needs one constant per channel"))
      for (std::size_t k = 0; k < count; ++k) values[k] = float_at(*tensor, k % given);
    return values;
  }

  Integers integers(std::string_view name, const Integers& otherwise) const {
    const auto found = node_->attributes.find(name);
    return found == node_->attributes.end() ? otherwise : found->second.integers;
  }
  /// An attribute with the value 0 may have no field for it.
  std::int64_t integer(std::string_view name, std::int64_t otherwise) const {
    const Integers list = integers(name, {otherwise});
    return list.empty() ? 0 : list[0];
  }
  float number(std::string_view name, float otherwise) {
    const auto found = node_->attributes.find(name);
    if (found == node_->attributes.end()) return otherwise;
    const float given = found->second.number.value_or(0);
    check(std::isfinite(given), "has an attribute that is not finite");
    return given;
  }

  SamePadding same_padding() {
    const auto found = node_->attributes.find("auto_pad");
    const std::string_view word = found == node_->attributes.end() ? "" : found->second.text;
    if (word == "SAME_UPPER") return SamePadding::After;
    if (word == "SAME_LOWER") return SamePadding::Before;
    check(word.empty() || word == "NOTSET" || word == "VALID", "has an unknown auto_pad");
    return SamePadding::None;
  }

  void read_window(const Integers& kernel, BackboneNode& into) {
    const Integers strides = integers("strides", {1, 1}), pads = integers("pads", {0, 0, 0, 0});
    const auto within = [](const Integers& list, std::size_t count, std::int64_t low) {
      return list.size() == count && std::ranges::min(list) >= low &&
             std::ranges::max(list) <= kWindowMax;
    };
    into.same = same_padding();
    need(integers("dilations", {1, 1}) == Integers{1, 1}, "has dilations");
    if (!need(within(kernel, 2, 1) && within(strides, 2, 1) && within(pads, 4, 0),
              "has unsupported kernel sizes, strides or pads (they must be two-dimensional, and "
              "each at most 64)"))
      return;
    const auto axis = [&](std::size_t i) {
      return WindowAxis{static_cast<std::size_t>(kernel[i]), static_cast<std::size_t>(strides[i]),
                        static_cast<std::size_t>(pads[i]), static_cast<std::size_t>(pads[i + 2])};
    };
    into.rows = axis(0);
    into.columns = axis(1);
  }

  // ---------------------------------------------------------------- operators

  /// A node with the channels of its one input.
  BackboneNode unary(BackboneOp op, std::size_t i = 0) {
    const std::size_t from = value(i);
    return {op, {from}, channels_of(from)};
  }

  void add(BackboneNode node, bool channels_last = false) {
    need(node.channels <= kChannelsMax && (channels_ += node.channels) <= kAllChannelsMax,
         "exceeds the limit on channels");
    if (error_) return;
    graph_.nodes.push_back(std::move(node));
    (channels_last ? channels_last_ : values_)[node_->outputs[0]] = graph_.nodes.size();
  }

  void identity() {
    if (const auto found = constants_.find(input(0)); found != constants_.end()) {
      constants_[node_->outputs[0]] = found->second;
    } else if (channels_last_.contains(input(0))) {
      channels_last_[node_->outputs[0]] = channels_last_.at(input(0));
    } else {
      values_[node_->outputs[0]] = value(0);
    }
  }

  void constant() {
    const auto found = node_->attributes.find("value");
    if (found == node_->attributes.end()) return void(need(false, "has no tensor"));
    const std::optional<Tensor>& tensor = found->second.tensor;
    if (tensor) constants_[node_->outputs[0]] = &*tensor;
    check(tensor.has_value(), "has no tensor");
  }

  void transpose() {
    if (need(channels_last_.contains(input(0)) && integers("perm", {}) == Integers{0, 3, 1, 2},
             "is unsupported: only the input picture may be transposed, from channels-last to "
             "channels-first"))
      values_[node_->outputs[0]] = channels_last_.at(input(0));
  }

  void conv() {
    BackboneNode node = unary(BackboneOp::Conv);
    const Tensor* weights = float_tensor(1);
    if (weights == nullptr || !need(weights->shape.size() == 4, "is not two-dimensional")) return;
    const Integers& shape = weights->shape;
    const std::int64_t groups = integer("group", 1);
    if (!check(groups >= 1 && groups <= shape[0] && shape[0] % groups == 0 &&
                   shape[1] * groups == static_cast<std::int64_t>(node.channels),
               "has weights that do not fit its input"))
      return;
    node.channels = static_cast<std::size_t>(shape[0]);
    node.groups = static_cast<std::size_t>(groups);
    node.weights = view_bytes(weights->raw);
    node.bias = input(2).empty() ? std::vector<float>(node.channels) : floats(2, node.channels);
    read_window({shape[2], shape[3]}, node);
    add(std::move(node));
  }

  void pool() {
    BackboneNode node =
        unary(node_->op == "MaxPool" ? BackboneOp::MaxPool : BackboneOp::AveragePool);
    read_window(integers("kernel_shape", {}), node);
    for (const WindowAxis& axis : {node.rows, node.columns})
      check(std::max(axis.before, axis.after) < axis.kernel, "has pads as large as its kernel");
    node.rounds_up = integer("ceil_mode", 0) != 0;
    node.counts_padding = integer("count_include_pad", 0) != 0;
    add(std::move(node));
  }

  void add_activation(const BackboneActivation& function) {
    BackboneNode node = unary(BackboneOp::Activation);
    node.activation = function;
    add(std::move(node));
  }

  void activation() {
    if (node_->op == "Relu") return add_activation({Kind::Clip, 0, kInfinity});
    if (node_->op == "Sigmoid") return add_activation({Kind::Sigmoid});
    if (node_->op == "HardSwish") return add_activation({Kind::HardSwish, 1.0F / 6, 0.5F});
    add_activation({Kind::HardSigmoid, number("alpha", 0.2F), number("beta", 0.5F)});
  }

  /// The bounds are attributes before version 11 of the operators.
  void clip() {
    add_activation({Kind::Clip, input(1).empty() ? number("min", -kInfinity) : floats(1, 1)[0],
                    input(2).empty() ? number("max", kInfinity) : floats(2, 1)[0]});
  }

  void batch_norm() {
    BackboneNode node = unary(BackboneOp::Scale);
    need(integer("training_mode", 0) == 0, "is in training mode; call eval() before the export");
    node.scale = floats(1, node.channels);
    node.bias = floats(2, node.channels);
    const std::vector<float> means = floats(3, node.channels), variances = floats(4, node.channels);
    const float epsilon = number("epsilon", 1e-5F);
    for (std::size_t i = 0; i < node.channels; ++i) {
      node.scale[i] /= std::sqrt(variances[i] + epsilon);
      node.bias[i] -= means[i] * node.scale[i];
    }
    add(std::move(node));
  }

  void arithmetic() {
    const bool adds = node_->op == "Add" || node_->op == "Sum";
    const bool commutes = adds || node_->op == "Mul";
    need(node_->inputs.size() == 2, "does not have two inputs");
    if (constants_.contains(input(1))) return with_constant(1);
    if (commutes && constants_.contains(input(0))) return with_constant(0);
    need(commutes, "has no constant as its second input");
    BackboneNode node = unary(adds ? BackboneOp::Add : BackboneOp::Mul);
    node.inputs.push_back(value(1));
    need(channels_of(node.inputs[1]) == node.channels, "has inputs with different channels");
    add(std::move(node));
  }

  void with_constant(std::size_t i) {
    const bool last = channels_last_.contains(input(1 - i));
    const std::size_t from = last ? channels_last_.at(input(1 - i)) : value(1 - i);
    BackboneNode node{BackboneOp::Scale, {from}, channels_of(from)};
    const std::vector<float> values = floats(i, node.channels);
    // The sizes of the rows and columns follow that of the channels, unless these are last.
    const Integers& shape = constants_.at(input(i))->shape;
    for (std::size_t k = 0; k < shape.size(); ++k)
      need(shape[k] == 1 || k + (last ? 1 : 3) == shape.size(),
           "has constants that differ between pixels");
    const std::string_view op = node_->op;
    for (const float each : values) {
      node.scale.push_back(op == "Mul" ? each : op == "Div" ? 1 / each : 1);
      node.bias.push_back(op == "Add" || op == "Sum" ? each : op == "Sub" ? -each : 0);
    }
    add(std::move(node), last);
  }

  void concat() {
    need(integer("axis", 0) == 1 || integer("axis", 0) == -3,
         "does not concatenate along the channels");
    BackboneNode node = unary(BackboneOp::Concat);
    for (std::size_t i = 1; i < node_->inputs.size() && node.channels <= kChannelsMax; ++i) {
      node.inputs.push_back(value(i));
      node.channels += channels_of(node.inputs.back());
    }
    add(std::move(node));
  }

  /// The axes are an input from version 18 of the operators on.
  Integers axes() const {
    const auto found = constants_.find(input(1));
    if (found == constants_.end()) return integers("axes", {});
    const Tensor& tensor = *found->second;
    if (tensor.type != onnx_file::kInt64 || tensor.raw.size() != 16) return tensor.integers;
    const std::byte* raw = view_bytes(tensor.raw).data();
    return {load_number<std::int64_t>(raw, false), load_number<std::int64_t>(raw + 8, false)};
  }

  void mean() {
    if (node_->op == "ReduceMean") {
      Integers over = axes();
      for (std::int64_t& axis : over) axis += axis < 0 ? 4 : 0;
      need(over == Integers{2, 3} || over == Integers{3, 2}, "is not a mean over all pixels");
      need(is_last_ || integer("keepdims", 1) != 0, "drops dimensions inside the network");
    }
    add(unary(BackboneOp::Mean));
  }

  const onnx_file::Model& model_;
  BackboneGraph graph_;
  std::map<std::string_view, const Tensor*> constants_;
  std::map<std::string_view, std::size_t> values_;
  std::map<std::string_view, std::size_t> channels_last_;  // values before the Transpose
  const Node* node_ = nullptr;
  bool is_last_ = false;
  std::uint64_t weights_ = 0, channels_ = 0;
  std::optional<Error> error_;
};

}  // namespace graph_detail

Result<BackboneGraph> read_backbone_graph(ByteView file) {
  const auto model = onnx_file::parse(file);
  if (!model) return model.error();
  return graph_detail::GraphReader(*model).read();
}

PixelMap pixel_map(PixelScale scale, std::size_t channel, std::size_t channels) {
  // The values for red, green and blue; the fourth, for grey, is their mean.
  constexpr std::array means{0.485F, 0.456F, 0.406F, 0.449F};
  constexpr std::array deviations{0.229F, 0.224F, 0.225F, 0.226F};
  const std::size_t colour = channels == 3 ? channel : 3;
  switch (scale) {
    case PixelScale::Imagenet:
      return {1 / (255 * deviations[colour]), -means[colour] / deviations[colour]};
    case PixelScale::Symmetric: return {1 / 127.5F, -1};
    case PixelScale::Unit: return {1 / 255.0F, 0};
    case PixelScale::Raw: break;
  }
  return {1, 0};
}

}  // namespace signet
