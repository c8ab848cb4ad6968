#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/random.hpp"

namespace signet::test {

/// An ONNX network with random weights and the input "picture". Functions that add to it return the
/// name of their result.
class MadeNetwork {
 public:
  using Sizes = std::vector<std::int64_t>;
  using Attributes = std::map<std::string, std::variant<std::int64_t, float, Sizes, std::string>>;

  /// Values by channels, rows and columns.
  struct Map {
    Sizes shape;
    std::vector<double> values;
  };

  /// A size of 0 is left open.
  explicit MadeNetwork(Sizes input = {0, 3, 0, 0}, std::uint64_t seed = 1)
      : input_(std::move(input)), rng_(seed) {}

  std::string node(const std::string& op, const std::vector<std::string>& inputs,
                   const Attributes& attributes = {});
  std::string constant(const Sizes& shape, const std::vector<double>& values);
  std::string integers(const Sizes& values);
  /// Evenly distributed from `low` to `high`.
  std::string random(const Sizes& shape, double low, double high);
  /// `weights` is the shape of its weights.
  std::string conv(const std::string& x, const Sizes& weights, const Attributes& attributes = {});

  /// The file, whose output is the last node. With `weights`, the constants are in "weights.data",
  /// and that file is appended to it.
  Bytes file(Bytes* weights = nullptr) const;
  /// The means of the channels of value `name`, by the definitions of the operators.
  std::vector<double> means(const std::string& name, const Map& picture) const;

 private:
  struct Node {
    std::string op, output;
    std::vector<std::string> inputs;
    Attributes attributes;
  };
  friend class NodeDefinition;

  Sizes input_;
  Rng rng_;
  std::vector<Node> nodes_;
  std::map<std::string, Map> constants_;
  std::map<std::string, Sizes> integers_;
};

/// A small network with each supported kind of node, 24 features and a classifier. `features`
/// becomes the name of its last global mean.
MadeNetwork small_backbone(std::uint64_t seed = 1, std::string* features = nullptr);

}  // namespace signet::test
