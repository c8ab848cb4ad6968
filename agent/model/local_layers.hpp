#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/model/file/model_card.hpp"

namespace signet {

/// Replicas keep the initial values of local layers, and so does the coordinator's file. A board's
/// file has their digest under this key, by which a run that starts from the coordinator's file
/// recognises it.
inline constexpr const char* kLocalStartKey = "local_start";
std::string local_start_digest(const ModelSpec& model, std::span<const float> replica);

/// Both have all parameters of `model`.
void copy_local_layers(const ModelSpec& model, std::span<const float> from, std::span<float> to);

/// A search for the layers that this board has trained for itself (trainable = "local").
struct LocalLayersSearch {
  std::vector<std::string> files;
  ModelCard card;              ///< of the current run
  std::vector<float> replica;  ///< its parameters
  bool given_start = false;    ///< it began with a given model
  std::uint64_t seed = 0;
};

/// Returns all parameters of the newest file of this run. If there is none and the run began with a
/// given model, those of the file that this model continues: it has the same layers, inputs and
/// outputs, and the nearest shared layers. Empty if no file fits. Logs the choice.
std::vector<float> find_local_layers(const LocalLayersSearch& search);

}  // namespace signet
