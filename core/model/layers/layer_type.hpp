#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/layers/table.hpp"
#include "core/model/shape.hpp"

namespace signet {

class Layer;
using MadeLayer = Result<std::unique_ptr<Layer>>;

struct HeightWidth {
  std::size_t height = 0, width = 0;

  bool operator==(const HeightWidth&) const = default;
};

/// A key of a layer in job files and model files, with a whole number in [low, high].
struct SizeKey {
  const char* name;
  const char* meaning;
  std::size_t LayerSpec::* field;
  std::uint32_t low, high;
  const char* unit;
  /// Describes the default, for which the field is 0. Null if the key is required.
  const char* otherwise = nullptr;
  /// Set if the key also accepts a list [height, width].
  std::optional<std::size_t> LayerSpec::* height = nullptr;
  /// The value with its default filled in, for model files. Null: the field itself.
  HeightWidth (*resolved)(const LayerSpec&) = nullptr;
};

/// A required key with a number in [0, 1).
struct FractionKey {
  const char* name;
  const char* meaning;
  double LayerSpec::* field;
};

struct OnnxAttribute {
  std::string_view name;
  std::vector<std::int64_t> values;
  bool is_list = true;
};

/// An operator of ONNX 13. Its inputs are the layer's input and then its blocks of parameters.
struct OnnxOperator {
  std::string_view name;
  std::vector<OnnxAttribute> attributes = {};
};

/// The description of a kind of layer.
struct LayerType {
  const char* meaning;  ///< for the documentation
  std::span<const SizeKey> sizes = {};
  std::span<const FractionKey> fractions = {};
  bool has_parameters = false;
  bool is_activation = false;
  int window_dimensions = 0;  ///< 1 or 2 if it moves a window over its input
  /// Creates layer `index` of a model. Fails with Mismatch; the message does not name the layer.
  MadeLayer (*make)(const LayerSpec& spec, const Shape& input, std::size_t index) = nullptr;
  /// Null if the layer has no effect on predictions, or if core/onnx writes several operators for
  /// it.
  OnnxOperator (*onnx)(const LayerSpec& spec) = nullptr;
};

}  // namespace signet
