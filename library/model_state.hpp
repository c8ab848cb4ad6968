#pragma once

#include <vector>

#include <signet/model.hpp>

#include "core/data/derived/logarithms.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

struct Model::State {
  Predictor predictor;
  std::vector<std::vector<float>> missing_codes = predictor.card().missing_codes();
  std::vector<std::size_t> logarithms =
      logarithm_places(predictor.card().data.table, predictor.card().feature_names);

  bool reconstructs() const { return predictor.card().model.loss == LossKind::Reconstruction; }
};

}  // namespace signet
