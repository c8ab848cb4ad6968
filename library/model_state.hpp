#pragma once

#include <vector>

#include <signet/model.hpp>

#include "core/predict/predictor.hpp"

namespace signet {

struct Model::State {
  Predictor predictor;
  std::vector<std::vector<float>> missing_codes = predictor.card().missing_codes();

  bool reconstructs() const { return predictor.card().model.loss == LossKind::Reconstruction; }
};

}  // namespace signet
