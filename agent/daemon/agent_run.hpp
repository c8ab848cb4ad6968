#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/board/board_watch.hpp"
#include "agent/daemon/data_watch.hpp"
#include "agent/model/model_keeper.hpp"
#include "agent/session/agent_session.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/platform/net/transport.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// An agent's part in a run, from the wait for it to its last model file. It calls the session and
/// performs its actions. Gradients are computed by a worker, so that heartbeats do not wait for
/// training, unless the last gradient took less than 2 ms.
class AgentRun {
 public:
  /// Functions that run on the worker's thread, before a trainer is made.
  struct Preparation {
    /// Stores the bytes of the job's backbone, or gives the job the stored ones. Returns false if
    /// there are none.
    std::function<bool(MediaSpec&)> keep_backbone;
    std::function<Result<DataSizes>(const Job&)> measure;  ///< for jobs with open sizes
  };
  /// What the daemon keeps for all its runs.
  struct Parts {
    AgentTransport& transport;
    Waker& waker;
    const BoardWatch& board;
    ModelKeeper& model;
    TrainerFactory make_trainer;
    std::optional<Preparation> preparation = {};
    DataWatch::Renew renew = {};
    DataWatch::Confirm confirm = {};
    std::function<bool()> has_open_offer = [] { return false; };
    std::function<bool()> has_offers = [] { return false; };  ///< see Hello
    /// The data are read only once the coordinator's marks are in their table.
    std::function<void(const Job&)> prepare_marks = [](const Job&) {};
    std::function<bool()> settles_marks = [] { return false; };
  };

  /// `parts` must outlive the object.
  AgentRun(const Parts& parts, AgentSession::Identity identity);

  const AgentSession& session() const { return session_; }
  /// Set once the session has ended. The run ignores all events from then on.
  const std::optional<Exit>& ended() const { return ended_; }
  /// False while the worker has a task. The destructor waits for the current one.
  bool idle() const { return worker_.idle(); }

  void step(const AgentEvent& event);
  /// Sets what the board's other work allows.
  void allow(Allowance allowance);
  /// Takes the results of the worker, and the problems of the trainer.
  void complete_work();
  /// Does what is due. Call it in each turn of the loop, and at due().
  void turn();
  Instant due() const;

  /// True once for each reading of the data after which the board has not trained for some seconds,
  /// as in a run that fails before its first round, or that the board declines.
  bool take_missed_start();

  // See ModelKeeper::store().
  void store_model();
  /// After ended() and store_model(): true once all model files are written.
  bool finish_models(bool must_stop);

 private:
  void handle(const AgentEvent& event);
  std::optional<AgentEvent> prepare(Job& job) const;
  bool may_load() const;
  void load_unless_held();
  void train(const Train& due);
  void measure(Measure portion);
  void perform(AgentActions actions);
  void perform_one(Send& action);
  void perform_one(Reconnect& action);
  void perform_one(LoadData& action);
  void perform_one(UseNormalisation& action);
  void perform_one(Train& action);
  void perform_one(Measure& action);
  void perform_one(UseTensors& action);
  void perform_one(CollectTensors& action);
  void perform_one(KeepStart& action);
  void perform_one(Note& action);
  void perform_one(Exit& action);
  ModelKeeper::Current current_model() const;
  void look_at_trainer();
  void apply_allowance();

  const Parts& parts_;
  Traffic earlier_traffic_;  // of the connection, before this run
  std::shared_ptr<Trainer> trainer_;
  bool brief_ = false;                  // the last gradient took less than kBrief
  bool retries_ = false;                // the last attempt did not finish its round's work
  std::optional<Train> due_;            // round to train for after all other actions
  std::optional<Measure> portion_due_;  // next part of the evaluation, after the gradient
  AgentSession session_;
  std::optional<Exit> ended_;
  Instant ended_at_ = kNever;
  std::atomic<bool> measures_ = true;     // false tells the worker that the session has ended
  std::atomic<bool> wants_steps_ = true;  // AgentSession::wants_steps(), for the worker
  Allowance allowance_;                   // of the board, without the trainer
  std::optional<TrainerProblem> trainer_problem_;
  std::optional<KeptStart> kept_start_;  // of the job that was loaded last
  DataWatch data_;
  std::vector<Worker::Task> loads_;  // of data, which the worker has not got yet
  bool loads_after_offers_ = false;
  Instant start_missed_at_ = kNever;
  Worker worker_;  // last, because its thread uses the trainer and the session's replica
};

}  // namespace signet
