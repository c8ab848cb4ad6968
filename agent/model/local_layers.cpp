#include "agent/model/local_layers.hpp"

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/export/model_labels.hpp"
#include "core/job/job_card.hpp"
#include "core/model/file/trained_model.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

/// Selects the local layers, or all others.
FrozenPart selection_of(ModelSpec model, bool local) {
  for (LayerSpec& layer : model.layers) layer.trainable = layer.local == local;
  return frozen_part(model);
}

std::vector<float> part_of(const ModelSpec& model, std::span<const float> parameters, bool local) {
  std::vector<float> scratch;
  const auto part = selection_of(model, local).trained_of(parameters, scratch);
  return {part.begin(), part.end()};
}

std::optional<std::vector<float>> read_parameters(const std::string& path, std::size_t dimension) {
  const auto bytes = read_file(path);
  auto model = bytes ? read_model_file(*bytes) : Result<TrainedModel>(bytes.error());
  if (model && model->parameters.size() == dimension) return std::move(model->parameters);
  log_warning("the local layers in {} are not used: {}", path,
              model ? "the file contains a different model" : model.error().message);
  return std::nullopt;
}

/// New classes may have taken outputs that were unused.
bool has_same_classes(const ModelLabels& file, const ModelCard& card) {
  const auto stored = card_from_metadata(file.metadata, nullptr);
  if (!stored || stored->class_names.size() != card.class_names.size()) return false;
  for (std::size_t i = 0; i < card.class_names.size(); ++i) {
    const std::string& name = stored->class_names[i];
    if (name != card.class_names[i] && name != unused_class_name(i)) return false;
  }
  return true;
}

std::vector<ModelLabels> continued_files(std::vector<ModelLabels> files,
                                         const LocalLayersSearch& search) {
  const ModelSpec& model = search.card.model;
  const auto network = Network::create(model);
  SIGNET_CHECK(network, "the job's model is valid");
  const ModelLabels wanted{"", to_metadata(search.card)};
  const std::string start = local_start_digest(model, search.replica);
  // Files of earlier versions lack the key.
  const bool from_seed =
      start == local_start_digest(model, network->initial_parameters(search.seed));
  std::erase_if(files, [&](const ModelLabels& file) {
    for (const char* key : {"input", "layers", "loss", "features", "mean", "deviation", "targets",
                            "target_mean", "target_deviation"})
      if (file.text(key) != wanted.text(key)) return true;
    const std::string stored = file.text(kLocalStartKey);
    return !(stored.empty() ? from_seed : stored == start) || !has_same_classes(file, search.card);
  });
  return files;
}

std::vector<float> nearest_of(const std::vector<ModelLabels>& files,
                              const LocalLayersSearch& search) {
  const std::vector<float> shared = part_of(search.card.model, search.replica, false);
  std::vector<float> nearest;
  std::string path;
  double least = std::numeric_limits<double>::infinity();
  for (const ModelLabels& file : files) {
    auto parameters = read_parameters(file.path, search.replica.size());
    if (!parameters) continue;
    const std::vector<float> stored = part_of(search.card.model, *parameters, false);
    double distance = 0;
    for (std::size_t i = 0; i < shared.size(); ++i) {
      const double difference = double{stored[i]} - double{shared[i]};
      distance += difference * difference;
    }
    if (distance >= least) continue;
    least = distance;
    nearest = *std::move(parameters);
    path = file.path;
  }
  if (path.empty()) {
    log_info(
        "the local layers are initialised from the starting model (model.start), because this "
        "board has no matching model file");
  } else {
    log_info("the local layers are initialised from {}", path);
  }
  return nearest;
}

}  // namespace

std::string local_start_digest(const ModelSpec& model, std::span<const float> replica) {
  const std::vector<float> local = part_of(model, replica, true);
  return to_hex(digest(std::span<const float>(local)));
}

void copy_local_layers(const ModelSpec& model, std::span<const float> from, std::span<float> to) {
  selection_of(model, true).put_trained(part_of(model, from, true), to);
}

std::vector<float> find_local_layers(const LocalLayersSearch& search) {
  std::vector<ModelLabels> files;
  for (const std::string& path : search.files)
    if (auto labels = read_labels(path); labels && labels->text("trained").empty())
      files.push_back(*std::move(labels));
  std::ranges::stable_sort(files, std::greater(), &ModelLabels::round);
  for (const ModelLabels& file : files) {
    if (file.run() != search.card.run) continue;
    if (auto parameters = read_parameters(file.path, search.replica.size())) {
      log_info("the local layers continue from {}", file.path);
      return *std::move(parameters);
    }
  }
  if (!search.given_start) return {};
  return nearest_of(continued_files(std::move(files), search), search);
}

}  // namespace signet
