#include "tests/core/backbone/made_network.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <span>

#include <protozero/pbf_writer.hpp>

#include "core/base/check.hpp"

namespace signet::test {

namespace {

using protozero::pbf_writer;
using Sizes = MadeNetwork::Sizes;
using Map = MadeNetwork::Map;

std::int64_t product_of(const Sizes& sizes) {
  return std::accumulate(sizes.begin(), sizes.end(), std::int64_t{1}, std::multiplies<>());
}

/// Values with fewer dimensions are repeated, as ONNX does it.
double value_at(const Map& map, std::int64_t channel, std::int64_t y, std::int64_t x) {
  Sizes shape = map.shape;
  shape.insert(shape.begin(), 4 - shape.size(), 1);
  return map.values[static_cast<std::size_t>(
      (channel % shape[1] * shape[2] + y % shape[2]) * shape[3] + x % shape[3])];
}

template <typename Value>
Map map_of(const Sizes& shape, const Value& value) {
  Map map{shape, {}};
  for (std::int64_t c = 0; c < shape[0]; ++c)
    for (std::int64_t y = 0; y < shape[1]; ++y)
      for (std::int64_t x = 0; x < shape[2]; ++x) map.values.push_back(value(c, y, x));
  return map;
}

Map mean_of(const Map& map) {
  const std::int64_t pixels = map.shape[1] * map.shape[2];
  return map_of({map.shape[0], 1, 1}, [&](std::int64_t c, std::int64_t, std::int64_t) {
    const auto first = map.values.begin() + static_cast<std::ptrdiff_t>(c * pixels);
    return std::accumulate(first, first + static_cast<std::ptrdiff_t>(pixels), 0.0) /
           static_cast<double>(pixels);
  });
}

void write_tensor(pbf_writer tensor, const std::string& name, const Sizes& shape, int type,
                  ByteView raw, Bytes* weights) {
  for (const std::int64_t size : shape) tensor.add_int64(1, size);
  tensor.add_int32(2, type);
  tensor.add_string(8, name);
  if (weights == nullptr) return tensor.add_bytes(9, to_text(raw));
  const std::map<std::string, std::string> entries{{"location", "weights.data"},
                                                   {"offset", std::to_string(weights->size())},
                                                   {"length", std::to_string(raw.size())}};
  for (const auto& [key, value] : entries) {
    pbf_writer entry(tensor, 13);
    entry.add_string(1, key);
    entry.add_string(2, value);
  }
  tensor.add_int32(14, 1);
  weights->insert(weights->end(), raw.begin(), raw.end());
}

void write_attributes(pbf_writer& node, const MadeNetwork::Attributes& attributes) {
  for (const auto& [name, value] : attributes) {
    pbf_writer attribute(node, 5);
    attribute.add_string(1, name);
    if (const auto* whole = std::get_if<std::int64_t>(&value)) attribute.add_int64(3, *whole);
    if (const auto* number = std::get_if<float>(&value)) attribute.add_float(2, *number);
    if (const auto* text = std::get_if<std::string>(&value)) attribute.add_string(4, *text);
    if (const auto* list = std::get_if<Sizes>(&value))
      attribute.add_packed_int64(8, list->begin(), list->end());
  }
}

void write_port(pbf_writer port, const std::string& name, const Sizes& sizes) {
  port.add_string(1, name);
  pbf_writer type(port, 2), tensor(type, 1);
  tensor.add_int32(1, 1);
  pbf_writer shape(tensor, 2);
  for (const std::int64_t size : sizes) {
    pbf_writer entry(shape, 1);
    size > 0 ? entry.add_int64(1, size) : entry.add_string(2, "any");
  }
}

}  // namespace

/// Computes one node in the simplest way.
class NodeDefinition {
 public:
  NodeDefinition(const MadeNetwork::Node& node, const std::map<std::string, Map>& values)
      : node_(node), values_(values) {}

  Map result() const {
    const std::string& op = node_.op;
    if (op == "Conv" || op == "MaxPool" || op == "AveragePool") return slide();
    if (op == "GlobalAveragePool" || op == "ReduceMean") return mean_of(input(0));
    if (op == "Concat") return joined();
    const bool second = node_.inputs.size() == 2 && input(1).values.size() > input(0).values.size();
    return map_of(input(second ? 1 : 0).shape,
                  [&](std::int64_t c, std::int64_t y, std::int64_t x) { return each(c, y, x); });
  }

 private:
  const Map& input(std::size_t i) const { return values_.at(node_.inputs[i]); }
  template <typename T>
  T attribute(const std::string& name, T otherwise) const {
    return node_.attributes.contains(name) ? std::get<T>(node_.attributes.at(name)) : otherwise;
  }

  double each(std::int64_t c, std::int64_t y, std::int64_t x) const {
    const std::string& op = node_.op;
    const auto at = [&](std::size_t i) { return value_at(input(i), c, y, x); };
    const auto of = [&](std::size_t i) { return input(i).values[static_cast<std::size_t>(c)]; };
    if (op == "Relu") return std::max(0.0, at(0));
    if (op == "Clip") return std::clamp(at(0), at(1), at(2));
    if (op == "Sigmoid") return 1 / (1 + std::exp(-at(0)));
    if (op == "HardSwish") return at(0) * std::clamp(at(0) / 6 + 0.5, 0.0, 1.0);
    if (op == "HardSigmoid") return std::clamp(attribute("alpha", 0.2F) * at(0) + 0.5, 0.0, 1.0);
    if (op == "BatchNormalization")
      return (at(0) - of(3)) / std::sqrt(of(4) + 1e-5) * of(1) + of(2);
    if (op == "Add" || op == "Sum") return at(0) + at(1);
    if (op == "Sub") return at(0) - at(1);
    if (op == "Mul") return at(0) * at(1);
    if (op == "Div") return at(0) / at(1);
    SIGNET_CHECK(op == "Identity", op);
    return at(0);
  }

  Map joined() const {
    Map all{{0, input(0).shape[1], input(0).shape[2]}, {}};
    for (std::size_t i = 0; i < node_.inputs.size(); ++i) {
      all.shape[0] += input(i).shape[0];
      all.values.insert(all.values.end(), input(i).values.begin(), input(i).values.end());
    }
    return all;
  }

  Sizes pads_for(const Sizes& kernel, const Sizes& strides) const {
    const std::string automatic = attribute("auto_pad", std::string());
    Sizes pads = attribute("pads", Sizes(4));
    for (std::size_t i = 0; automatic.starts_with("SAME") && i < 2; ++i) {
      const std::int64_t size = input(0).shape[i + 1], out = (size + strides[i] - 1) / strides[i];
      const std::int64_t all = std::max<std::int64_t>(0, (out - 1) * strides[i] + kernel[i] - size);
      pads[i] = pads[i + 2] = all / 2;
      pads[automatic == "SAME_UPPER" ? i + 2 : i] += all % 2;
    }
    return pads;
  }

  Map slide() const {
    const Map& in = input(0);
    const bool pools = node_.op != "Conv";
    const Sizes kernel =
        pools ? attribute("kernel_shape", Sizes()) : Sizes{input(1).shape[2], input(1).shape[3]};
    const Sizes strides = attribute("strides", Sizes{1, 1}), pads = pads_for(kernel, strides);
    const auto size = [&](std::size_t i) {
      const std::int64_t more = attribute("ceil_mode", std::int64_t{0}) * (strides[i] - 1);
      return (in.shape[i + 1] + pads[i] + pads[i + 2] - kernel[i] + more) / strides[i] + 1;
    };
    const std::int64_t channels = pools ? in.shape[0] : input(1).shape[0];
    const std::int64_t depth = pools ? 1 : input(1).shape[1], taps = product_of(kernel);
    const std::int64_t of_group = channels / (in.shape[0] / depth);
    return map_of({channels, size(0), size(1)}, [&](std::int64_t c, std::int64_t y,
                                                    std::int64_t x) {
      double sum = node_.inputs.size() == 3 ? input(2).values[static_cast<std::size_t>(c)] : 0;
      double most = -HUGE_VAL, count = 0;
      for (std::int64_t i = 0; i < depth * taps; ++i) {
        const std::int64_t row = y * strides[0] + i % taps / kernel[1] - pads[0];
        const std::int64_t column = x * strides[1] + i % kernel[1] - pads[1];
        if (row >= in.shape[1] + pads[2] || column >= in.shape[2] + pads[3]) continue;
        const bool inside = row >= 0 && row < in.shape[1] && column >= 0 && column < in.shape[2];
        if (inside || attribute("count_include_pad", std::int64_t{0}) != 0) ++count;
        if (!inside) continue;
        const double value = value_at(in, c / of_group * depth + i / taps, row, column);
        most = std::max(most, value);
        sum +=
            value * (pools ? 1 : input(1).values[static_cast<std::size_t>(c * depth * taps + i)]);
      }
      return node_.op == "MaxPool" ? most : pools ? sum / count : sum;
    });
  }

  const MadeNetwork::Node& node_;
  const std::map<std::string, Map>& values_;
};

std::string MadeNetwork::node(const std::string& op, const std::vector<std::string>& inputs,
                              const Attributes& attributes) {
  nodes_.push_back({op, "value" + std::to_string(nodes_.size()), inputs, attributes});
  return nodes_.back().output;
}

std::string MadeNetwork::constant(const Sizes& shape, const std::vector<double>& values) {
  return constants_.emplace("floats" + std::to_string(constants_.size()), Map{shape, values})
      .first->first;
}

std::string MadeNetwork::integers(const Sizes& values) {
  return integers_.emplace("integers" + std::to_string(integers_.size()), values).first->first;
}

std::string MadeNetwork::random(const Sizes& shape, double low, double high) {
  std::vector<double> values(static_cast<std::size_t>(product_of(shape)));
  for (double& value : values)
    value = low + (high - low) * static_cast<double>(rng_.below(1025)) / 1024;
  return constant(shape, values);
}

std::string MadeNetwork::conv(const std::string& x, const Sizes& weights,
                              const Attributes& attributes) {
  const double limit =
      std::sqrt(6.0 * static_cast<double>(weights[0]) / static_cast<double>(product_of(weights)));
  return node("Conv", {x, random(weights, -limit, limit), random({weights[0]}, -0.5, 0.5)},
              attributes);
}

Bytes MadeNetwork::file(Bytes* weights) const {
  std::string graph_bytes, bytes;
  pbf_writer graph(graph_bytes), model(bytes);
  for (const Node& each : nodes_) {
    pbf_writer entry(graph, 1);
    for (const std::string& input : each.inputs) entry.add_string(1, input);
    entry.add_string(2, each.output);
    entry.add_string(4, each.op);
    write_attributes(entry, each.attributes);
  }
  for (const auto& [name, map] : constants_) {
    const std::vector<float> values(map.values.begin(), map.values.end());
    write_tensor({graph, 5}, name, map.shape, 1, std::as_bytes(std::span(values)), weights);
  }
  for (const auto& [name, values] : integers_)
    write_tensor({graph, 5}, name, {std::ssize(values)}, 7, std::as_bytes(std::span(values)),
                 nullptr);
  write_port({graph, 11}, "picture", input_);
  write_port({graph, 12}, nodes_.back().output, {});
  model.add_int64(1, 8);
  model.add_message(7, graph_bytes);
  return to_bytes(view_bytes(bytes));
}

std::vector<double> MadeNetwork::means(const std::string& name, const Map& picture) const {
  std::map<std::string, Map> values = constants_;
  values["picture"] = picture;
  for (const auto& each : integers_) values[each.first] = {};
  for (auto each = nodes_.begin(); !values.contains(name); ++each)
    values[each->output] = NodeDefinition(*each, values).result();
  return mean_of(values[name]).values;
}

MadeNetwork small_backbone(std::uint64_t seed, std::string* features) {
  MadeNetwork net({0, 3, 0, 0}, seed);
  const Sizes ones{1, 1, 1, 1}, twos{2, 2};
  std::string x = net.conv("picture", {8, 3, 3, 3}, {{"strides", twos}, {"pads", ones}});
  x = net.node("Clip", {x, net.constant({}, {0}), net.constant({}, {6})});
  x = net.node("MaxPool", {x}, {{"kernel_shape", twos}, {"strides", twos}});
  std::string y = net.conv(x, {8, 1, 3, 3}, {{"group", std::int64_t{8}}, {"pads", ones}});
  y = net.node("HardSwish", {net.node("Mul", {y, net.random({8, 1, 1}, 0.5, 1.5)})});
  const std::string gate = net.conv(net.node("GlobalAveragePool", {y}), {8, 8, 1, 1});
  y = net.node("Mul", {net.node("HardSigmoid", {gate}), y});
  y = net.conv(net.node("Add", {x, y}), {16, 8, 1, 1});
  y = net.node("Mul", {y, net.node("Sigmoid", {y})});
  x = net.node("Relu", {net.node("Concat", {x, y}, {{"axis", std::int64_t{1}}})});
  x = net.node("GlobalAveragePool", {x});
  if (features != nullptr) *features = x;
  net.node("Gemm", {net.node("Flatten", {x}), net.random({24, 5}, -1, 1)});
  return net;
}

}  // namespace signet::test
