#pragma once

#include <optional>

#include "core/export/model_labels.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

/// A model file of the board.
struct StoredModel {
  ModelLabels labels;
  TrainedModel model;

  /// Its keys besides those of its card.
  Metadata more() const;
};

/// None without `labels`, and with a warning if the file cannot be used.
std::optional<StoredModel> read_stored(const std::optional<ModelLabels>& labels);

}  // namespace signet
