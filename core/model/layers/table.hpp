#pragma once

// The table of layers. Job files, model files, the documentation, the ONNX export and the tests all
// follow it. A new layer needs a source file that defines its LayerType, and its entry here.

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

namespace signet {

enum class LayerKind {
  Dense,
  Conv1d,
  Conv2d,
  MaxPool1d,
  AveragePool1d,
  MaxPool,
  AveragePool,
  Relu,
  Tanh,
  Sigmoid,
  Flatten,
  Dropout,
  Ramps,
  External
};

struct LayerType;  // see layer_type.hpp
extern const LayerType kDenseLayer, kConv1dLayer, kConv2dLayer, kMaxPool1dLayer,
    kAveragePool1dLayer, kMaxPoolLayer, kAveragePoolLayer, kReluLayer, kTanhLayer, kSigmoidLayer,
    kFlattenLayer, kDropoutLayer, kRampsLayer, kExternalLayer;

struct LayerRow {
  LayerKind kind;
  std::string_view name;  ///< `type` in job files and model files
  const LayerType* type;
};

/// In the order of LayerKind.
inline constexpr std::array kLayerTable = {
    LayerRow{LayerKind::Dense, "dense", &kDenseLayer},
    LayerRow{LayerKind::Conv1d, "conv1d", &kConv1dLayer},
    LayerRow{LayerKind::Conv2d, "conv2d", &kConv2dLayer},
    LayerRow{LayerKind::MaxPool1d, "max_pool1d", &kMaxPool1dLayer},
    LayerRow{LayerKind::AveragePool1d, "average_pool1d", &kAveragePool1dLayer},
    LayerRow{LayerKind::MaxPool, "max_pool", &kMaxPoolLayer},
    LayerRow{LayerKind::AveragePool, "average_pool", &kAveragePoolLayer},
    LayerRow{LayerKind::Relu, "relu", &kReluLayer},
    LayerRow{LayerKind::Tanh, "tanh", &kTanhLayer},
    LayerRow{LayerKind::Sigmoid, "sigmoid", &kSigmoidLayer},
    LayerRow{LayerKind::Flatten, "flatten", &kFlattenLayer},
    LayerRow{LayerKind::Dropout, "dropout", &kDropoutLayer},
    LayerRow{LayerKind::Ramps, "ramps", &kRampsLayer},
    LayerRow{LayerKind::External, "external", &kExternalLayer},
};

constexpr std::string_view layer_kind_name(LayerKind kind) {
  return kLayerTable[static_cast<std::size_t>(kind)].name;
}
constexpr const LayerType& layer_type(LayerKind kind) {
  return *kLayerTable[static_cast<std::size_t>(kind)].type;
}

bool has_parameters(LayerKind kind);
bool is_convolution(LayerKind kind);
/// True for layers that only work along the width.
bool is_one_dimensional(LayerKind kind);

/// A layer as specified in the job file. Its LayerType says which fields it uses. Input shapes are
/// derived.
struct LayerSpec {
  LayerKind kind = LayerKind::Dense;
  std::size_t units = 0;
  std::size_t channels = 0;
  std::size_t kernel = 0;
  std::size_t stride = 0;  ///< 0: 1 for a convolution, the window size for a pool
  std::size_t padding = 0;
  double rate = 0;       ///< dropout: probability of setting an input to 0, in [0, 1)
  std::size_t line = 0;  ///< line in the job file, for errors; 0 if there is no file
  // For layers over {channels, height, width}: sizes along the height, if they differ from those
  // above, which are then only for the width.
  std::optional<std::size_t> kernel_height = {}, stride_height = {}, padding_height = {};
  bool trainable = true;  ///< false: training does not change its parameters
  /// Each board trains its own parameters, and does not vote on them. `trainable` is then false.
  bool local = false;

  bool operator==(const LayerSpec&) const = default;
};

}  // namespace signet
