#pragma once

#include <optional>
#include <string>
#include <utility>

#include "agent/follow/file_state.hpp"
#include "core/predict/predict.hpp"

namespace signet {

struct ServedModel {
  Predictor predictor;
  std::optional<double> threshold;
  std::string
      origin;  ///< such as "run 7 (300 rounds)", or "round 300" if no offer has named the run
};

/// Loads a model file whenever it has changed.
class ModelWatch {
 public:
  ModelWatch(PredictOptions options, PredictIo io)
      : options_(std::move(options)), io_(std::move(io)) {}

  /// True if the file exists, and is not the one of the last load().
  bool has_changed() const;
  /// Fails like load_model(), check_options() and find_threshold().
  Result<ServedModel> load();

 private:
  PredictOptions options_;
  PredictIo io_;
  std::optional<FileState> loaded_;
};

/// Why `next` cannot replace `used` in a service, whose readers expect the same outputs for the
/// same data; "" if it can. The classes, the order of the columns and the window may change.
std::string objection_to_model(const ModelCard& next, const ModelCard& used);

/// True if both models get the same samples from the same data.
bool reads_alike(const ModelCard& a, const ModelCard& b);

}  // namespace signet
