#pragma once

#include <cstddef>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "agent/model/saved_scores.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Has the trainer of an external model evaluate the model in use beside the models of a run, and
/// saves the results for choose_external(). Only save() may be called outside of the worker.
///
/// The model in use is evaluated together with the run's first model. The run's tensors are those
/// of the trainer by then, so that it can be given the old buffers, and afterwards its own again.
///
/// Memory: 8 d bytes while the model in use is read.
class ScoreKeeper {
 public:
  /// The results of so many evaluations are kept.
  static constexpr std::size_t kPairsMax = 400;

  ScoreKeeper(BoardModels files, const Job& job);

  /// Follows Trainer::use_tensors().
  void use_tensors(SharedTensors tensors) { tensors_ = std::move(tensors); }
  /// Notes the result of an evaluation of the run. A run with a planned end saves it within a
  /// minute, or with the next one.
  void add(Trainer& trainer, std::span<const float> parameters, const HoldoutSums& sums,
           Instant now);
  /// Evaluates and saves a model that is about to renew the one in use, and that one again.
  void add_renewal(Trainer& trainer, std::span<const float> parameters, const SharedTensors& own);
  /// Saves what is not saved yet.
  void save();

 private:
  HoldoutSums measure_with(Trainer& trainer, std::span<const float> parameters,
                           const ExternalTensors& own) const;
  TrainerScore measure_in_use(Trainer& trainer, const ModelLabels& file) const;
  void note(Trainer& trainer, TrainerScore score);

  BoardModels files_;
  std::string job_;
  std::size_t dimension_;
  bool has_end_;
  SharedTensors tensors_;
  TrainerScore in_use_;
  int failures_ = 0;  // to evaluate the model in use
  Instant next_save_ = Instant::min();
  std::mutex mutex_;                             // of the two below
  std::optional<std::vector<ScorePair>> pairs_;  // none until the file is read
  bool is_saved_ = true;
};

}  // namespace signet
