#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "agent/board/board_watch.hpp"
#include "agent/config/config.hpp"
#include "agent/daemon/data_watch.hpp"
#include "agent/model/model_keeper.hpp"
#include "agent/offers/model_taker.hpp"
#include "agent/session/agent_session.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/net/transport.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// The event loop of an agent: it waits for a frame, the worker or the session's deadline, calls
/// the session, and performs its actions. Gradients are computed by a worker, so that heartbeats do
/// not wait for training, unless the last gradient took less than 2 ms.
class AgentDaemon {
 public:
  /// `config.name` must not be empty if there are no keys. All references must outlive the object.
  /// `make_trainer` is called on the worker's thread. Without `load`, the agent takes no offers of
  /// models.
  AgentDaemon(const AgentConfig& config, AgentTransport& transport, Waker& waker,
              const StopSignals& signals, TrainerFactory make_trainer,
              const LoadSamples& load = {});

  /// Sets the action for SIGHUP, if that does not end the process.
  void on_reload(std::function<void()> reload) { reload_ = std::move(reload); }
  /// Called with the exit code and reason of each declined job, and with Done and "" when the board
  /// takes part again.
  using Decline = std::function<void(ExitCode, const std::string&)>;
  void on_decline(Decline tell) { tell_decline_ = std::move(tell); }
  /// Finds addresses of the coordinator. Called repeatedly while there is no connection, on a
  /// thread that may block.
  using Find = std::function<Result<std::vector<std::string>>()>;
  void find_by(Find find);
  /// Sets the function that reads changed data again. Without it, the initial data are kept.
  void renew_data_by(DataWatch::Renew renew, DataWatch::Confirm confirm) {
    data_.renew_by(std::move(renew), std::move(confirm));
  }
  /// Functions that run on the worker's thread, before a trainer is made.
  struct Preparation {
    /// Stores the bytes of the job's backbone, or gives the job the stored ones. Returns false if
    /// there are none.
    std::function<bool(MediaSpec&)> keep_backbone;
    std::function<Result<DataSizes>(const Job&)> measure;  ///< for jobs with open sizes
  };
  /// Without this call, the daemon takes only complete jobs without a backbone.
  void prepare_by(Preparation preparation) { preparation_ = std::move(preparation); }
  /// Replaces the rules for pausing.
  void set_guest(GuestRules rules);
  /// Runs until the end of the run, a signal, or a permanent error.
  ExitCode run();
  /// The last message of the session, after run().
  const std::string& exit_reason() const { return exit_reason_; }
  /// False while a gradient, search or adaptation runs whose result is no longer needed.
  bool idle() const { return worker_.idle() && offers_.idle() && (!finder_ || finder_->idle()); }

 private:
  void step(const AgentEvent& event);
  void handle(const AgentEvent& event);
  std::optional<AgentEvent> prepare(Job& job) const;
  void train(const Train& due);
  void measure(Measure portion);
  void perform(AgentActions actions);
  void perform_one(Send& action);
  void perform_one(Reconnect& action);
  void perform_one(Subscribe& action);
  void perform_one(LoadData& action);
  void perform_one(UseNormalisation& action);
  void perform_one(Train& action);
  void perform_one(Measure& action);
  void perform_one(UseTensors& action);
  void perform_one(CollectTensors& action);
  void perform_one(Note& action);
  void perform_one(Exit& action);
  void receive();
  void look_at_connection();
  void look_for_trouble();
  void look_for_coordinator();
  void found(const Result<std::vector<std::string>>& addresses);
  void report_status();
  ModelKeeper::Current current_model() const;
  void store_last_model();
  void take_last_offers();
  void serve_offers();
  void look_at_signals();
  void look_at_board();
  void look_at_data();
  void apply_allowance();

  AgentConfig config_;
  AgentTransport& transport_;
  Waker& waker_;
  const StopSignals& signals_;
  TrainerFactory make_trainer_;
  std::optional<Preparation> preparation_;
  std::shared_ptr<Trainer> trainer_;
  bool brief_ = false;                  // the last gradient took less than kBrief
  std::optional<Train> due_;            // round to train for after all other actions
  std::optional<Measure> portion_due_;  // next part of the evaluation, after the gradient
  AgentSession session_;
  Instant next_status_;
  std::uint64_t connections_ = 0;        // connections that were established
  std::uint64_t handshakes_failed_ = 0;  // since the last established connection
  ServiceManager service_;
  std::function<void()> reload_ = [] {};
  Decline tell_decline_ = [](ExitCode, const std::string&) {};
  std::string declined_;  // the last reason for tell_decline_
  std::optional<ExitCode> ended_;
  std::atomic<bool> measures_ = true;  // false tells the worker that the session has ended
  std::string exit_reason_;
  Find find_;
  Instant next_find_ = kNever;
  std::string find_failed_;  // last logged reason
  BoardWatch board_;
  Allowance allowance_;  // of the board, without the trainer
  std::optional<TrainerProblem> trainer_problem_;
  ModelKeeper model_;
  ModelTaker offers_;
  bool finished_ = false;  // the session has seen the end of its run
  DataWatch data_;
  std::unique_ptr<Worker> finder_;  // null without find_
  Worker worker_;  // last, because its thread uses the trainer and the session's replica
};

}  // namespace signet
