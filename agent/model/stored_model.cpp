#include "agent/model/stored_model.hpp"

#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

Metadata StoredModel::more() const {
  const ModelLabels of_card{"", to_metadata(model.card)};
  Metadata more = labels.metadata;
  std::erase_if(more, [&](const auto& entry) { return !of_card.text(entry.first).empty(); });
  return more;
}

std::optional<StoredModel> read_stored(const std::optional<ModelLabels>& labels) {
  if (!labels) return std::nullopt;
  const auto bytes = read_file(labels->path);
  auto model = bytes ? read_model_file(*bytes) : Result<TrainedModel>(bytes.error());
  if (model) return StoredModel{*labels, *std::move(model)};
  log_warning("{}: cannot be used: {}", labels->path, model.error().message);
  return std::nullopt;
}

}  // namespace signet
