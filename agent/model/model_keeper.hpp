#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "agent/model/board_models.hpp"
#include "agent/model/kept_start.hpp"
#include "agent/model/score_keeper.hpp"
#include "agent/model/write_queue.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/base/time.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/model/file/model_card.hpp"
#include "core/optim/replica.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// Decides when a board stores the model of the current run. Only a run without a planned end puts
/// it into use. Used by the daemon's loop; its worker writes the files, because only that may use
/// the trainer.
///
/// Memory: a copy of the parameters while a file is written, and see choose_model().
class ModelKeeper {
 public:
  /// The model as the loop knows it.
  struct Current {
    const Replica* replica = nullptr;  ///< null while there is no valid one
    SharedTensors tensors = {};        ///< of an external model
    std::shared_ptr<const Trainer> trainer = {};
    bool diverged = false;                   ///< the trainer has shown it
    std::shared_ptr<Trainer> external = {};  ///< an external model has this instead of `trainer`
  };

  /// `load` is for comparisons with the model in use.
  explicit ModelKeeper(ModelRules rules, LoadSamples load = {})
      : rules_(std::move(rules)), queue_(std::make_shared<WriteQueue>(std::move(load))) {}

  const std::shared_ptr<WriteQueue>& queue() const { return queue_; }

  /// After begin(); null unless the job has an external model and held-out samples.
  const std::shared_ptr<ScoreKeeper>& scores() const { return scores_; }

  /// Returns a function for another thread that calls held_parameters(); null if the board stores
  /// no models, or the job is private.
  std::function<std::vector<float>()> held_start(const Job& job, const std::string& agent_name,
                                                 std::uint64_t digest) const;
  /// None unless the job is external, and the board saves models.
  std::optional<KeptStart> kept_start(const Job& job, const std::string& agent_name) const;
  /// Sets the job and the normalisation of the run.
  void begin(const Job& job, const std::string& agent_name);
  void use(RunId run, const Normalisation& normalisation);
  /// After begin(): puts in the levels with which the board has trained in this run before.
  void restore_levels(RunId run, Normalisation& normalisation) const;
  /// After use(): returns a function for another thread that calls find_local_layers(); null if the
  /// model has no such layers, or none is stored.
  std::function<std::vector<float>()> own_layers(const Replica& replica, bool given_start) const;

  /// Time of the next look().
  Instant due() const { return due_; }
  /// Stores the model if that is due.
  void look(Instant now, const Current& current, Worker& worker);
  /// Has the last model of a run or process written after the worker's other tasks, if it has
  /// changed since the last file.
  void store(const Current& current, Worker& worker);
  /// At the end of a run: true if all models are written. Unless the caller `waits` for the worker,
  /// writes the remaining ones without the trainer.
  bool finish(bool waits);
  /// Forgets the run after finish(). The worker must be idle.
  void end_run();
  /// True if the files are only complete with the worker's help: by local layers, adaptation or a
  /// baseline.
  bool needs_worker() const;

 private:
  bool has_local_layers() const;
  bool evaluates_renewals(const Current& current) const;
  WriteQueue::Claim claim_of(const Current& current, bool is_last) const;
  void enqueue(const Current& current, bool is_last, Worker& worker);

  ModelRules rules_;
  std::optional<BoardModels> files_;       // none if no model is stored
  std::vector<BoardModels> former_files_;  // under earlier names of this agent
  std::string agent_name_;
  std::optional<PrivacyPlan> privacy_;
  std::optional<ModelCard> card_;
  Job job_;
  std::optional<Normalisation> normalisation_;
  Instant due_ = kNever;
  std::optional<RoundId> written_;  // round of the stored model
  std::shared_ptr<WriteQueue> queue_;
  std::shared_ptr<ScoreKeeper> scores_;
};

}  // namespace signet
