#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/base/time.hpp"
#include "core/model/file/model_card.hpp"
#include "core/optim/replica.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// Stores the current model in a file of this board, so that it can be used during training and
/// without the coordinator. Used by the daemon's loop; its worker writes the files.
///
/// Memory: two more copies of the parameters while a file is written.
class ModelKeeper {
 public:
  explicit ModelKeeper(const ModelRules& rules);

  /// Sets the job and the normalisation of the run.
  void begin(const Job& job);
  void use(RunId run, const Normalisation& normalisation);
  /// Sets the names and buffers of an external model for the next file.
  void use_tensors(const SharedTensors& tensors) {
    if (card_) card_->tensors = tensors;
  }
  /// After use(): returns the layers that this board trained for itself (trainable = "local") in
  /// the run so far, from the stored model; null if there are none to continue with. The result may
  /// be called on another thread, and returns all parameters, or none.
  std::function<std::vector<float>()> own_layers() const;

  /// Time of the next look().
  Instant due() const { return due_; }
  /// Writes the model if it is due and `replica` has changed since the last file. `replica` is null
  /// while there is no valid one.
  void look(Instant now, const Replica* replica, const std::shared_ptr<const Trainer>& trainer,
            Worker& worker);
  /// Writes the final model immediately.
  void finish(const Replica* replica, const std::shared_ptr<const Trainer>& trainer);

 private:
  /// A model to be written.
  struct Order {
    ModelCard card;
    std::vector<float> parameters;
    std::shared_ptr<const Trainer> trainer;
    std::string file;
    bool onnx = false;
  };
  std::optional<Order> order(const Replica* replica, const std::shared_ptr<const Trainer>& trainer);
  static void write(Order order);

  ModelRules rules_;
  std::string file_;  // "" if no model is stored
  std::optional<ModelCard> card_;
  bool normalised_ = false;
  Instant due_ = kNever;
  std::optional<RoundId> written_;  // round of the stored model
};

}  // namespace signet
