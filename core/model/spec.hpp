#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "core/model/layers/table.hpp"

namespace signet {

enum class LossKind {
  SoftmaxCrossEntropy,  ///< labels; nats per sample
  MeanSquaredError,     ///< targets; mean over samples and outputs of (y - t)^2
  Reconstruction,       ///< mean squared error relative to the normalised input
  MeanAbsoluteError,    ///< targets; mean over samples and outputs of |y - t|
};

/// True if outputs are classes, so that predictions are right or wrong. Other models only have a
/// loss.
constexpr bool has_accuracy(LossKind kind) {
  return kind == LossKind::SoftmaxCrossEntropy;
}

/// True if the outputs are numbers that are compared with targets.
constexpr bool is_regression(LossKind kind) {
  return kind == LossKind::MeanSquaredError || kind == LossKind::MeanAbsoluteError;
}

/// Name in the job file.
constexpr std::string_view loss_kind_name(LossKind kind) {
  switch (kind) {
    case LossKind::SoftmaxCrossEntropy: return "softmax_cross_entropy";
    case LossKind::MeanSquaredError: return "mean_squared_error";
    case LossKind::MeanAbsoluteError: return "mean_absolute_error";
    case LossKind::Reconstruction: return "reconstruction";
  }
  return "unknown";
}

struct ModelSpec {
  /// {features} or {channels, height, width}.
  std::vector<std::size_t> input;
  std::vector<LayerSpec> layers;
  LossKind loss = LossKind::SoftmaxCrossEntropy;
  /// Number of outputs that the loss needs: classes or targets. 0: as many as inputs, which is
  /// invalid for softmax cross-entropy.
  std::size_t outputs = 0;

  bool operator==(const ModelSpec&) const = default;
};

/// Parameters of a model that another program trains; 0: the model has layers of its own.
inline std::size_t external_parameters(const ModelSpec& model) {
  for (const LayerSpec& layer : model.layers)
    if (layer.kind == LayerKind::External) return layer.units;
  return 0;
}

}  // namespace signet
