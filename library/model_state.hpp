#pragma once

#include <vector>

#include <signet/model.hpp>

#include "core/data/derived/logarithms.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

struct Model::State {
  Predictor predictor;
  std::vector<std::vector<float>> missing_codes = predictor.card().missing_codes();
  /// Derived inputs are computed from logarithms, so they need none themselves.
  std::vector<std::size_t> logarithms =
      predictor.card().data.series.derives()
          ? std::vector<std::size_t>()
          : logarithm_places(predictor.card().data.table, predictor.card().feature_names);

  bool reconstructs() const { return predictor.card().model.loss == LossKind::Reconstruction; }
};

}  // namespace signet
