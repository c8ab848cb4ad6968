#pragma once

#include <functional>
#include <memory>
#include <utility>

#include "agent/board/board_watch.hpp"
#include "agent/config/config.hpp"
#include "agent/daemon/agent_run.hpp"
#include "agent/model/model_keeper.hpp"
#include "agent/offers/model_taker.hpp"
#include "agent/upkeep/upkeep_taker.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/net/transport.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// The event loop of an agent. It keeps the connection and the board's models, and has one AgentRun
/// at a time.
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
  /// Called when the coordinator is heard over another route than before.
  void on_new_route(std::function<void(const LastRoute&)> tell) { tell_route_ = std::move(tell); }
  /// Sets the function that reads changed data again. Without it, the initial data are kept.
  void renew_data_by(DataWatch::Renew renew, DataWatch::Confirm confirm) {
    parts_.renew = std::move(renew);
    parts_.confirm = std::move(confirm);
  }
  /// Without this call, the daemon takes only complete jobs without a backbone.
  void prepare_by(AgentRun::Preparation preparation) {
    parts_.preparation = std::move(preparation);
  }
  /// Replaces the rules for pausing.
  void set_guest(GuestRules rules);
  /// Lets the daemon wait for another run after each finished one. It calls `after_run` in between,
  /// while no other thread uses the board's data.
  void stay(std::function<void()> after_run) {
    after_run_ = std::move(after_run);
    identity_.stays = true;
  }
  /// See Watchers::start_with().
  void watch_logs_with(std::string program) { watcher_program_ = std::move(program); }
  /// Lets the daemon take upgrades and settings. It stops when these need a restart. If it
  /// `has_crashed` repeatedly, it first gives an upgrade a chance. `upkeep` must outlive the
  /// object.
  void take_upkeep(UpkeepTaker& upkeep, bool has_crashed) {
    upkeep_ = &upkeep;
    has_crashed_ = has_crashed;
  }
  /// Sets a question that is asked while the board's key is denied. If the answer is yes, the
  /// daemon stops.
  void stop_if_denied_and(std::function<bool()> has_joined_again) {
    has_joined_again_ = std::move(has_joined_again);
  }
  /// Runs until a signal or a permanent error, and without stay() until the end of a run.
  ExitCode run();
  /// The last message of the session, after run().
  const std::string& exit_reason() const { return run_->ended()->text; }
  /// False while a gradient, search or adaptation runs whose result is no longer needed.
  bool idle() const { return run_->idle() && offers_.idle() && (!finder_ || finder_->idle()); }

 private:
  enum class Phase {
    Session,  ///< the agent waits for a run, or takes part in it
    Leaving,  ///< the session has ended; its model is written, and the offered one considered
    Over,
  };

  void await_installer();
  void turn();
  void turn_upkeep();
  void begin_run();
  bool run_finished() const;
  void end_session();
  void leave_run();
  void free_run();
  void receive();
  void look_at_connection();
  void look_at_distance();
  void look_at_route();
  void look_for_trouble();
  void look_for_coordinator();
  void found(const Result<std::vector<std::string>>& addresses);
  void report_status();
  void look_at_signals();
  void look_at_board();
  void look_at_log();

  AgentConfig config_;
  AgentTransport& transport_;
  Waker& waker_;
  const StopSignals& signals_;
  AgentSession::Identity identity_;
  Phase phase_ = Phase::Session;
  std::function<void()> after_run_;  // empty: the daemon ends with its run
  Instant next_run_from_{};
  Instant next_status_;
  std::uint64_t earlier_votes_ = 0;      // of the runs before run_
  std::uint64_t connections_ = 0;        // connections that were established
  bool is_far_ = false;                  // as the session was told
  std::uint64_t handshakes_failed_ = 0;  // since the last established connection
  ServiceManager service_;
  std::function<void()> reload_ = [] {};
  std::function<bool()> has_joined_again_ = [] { return false; };
  Decline tell_decline_ = [](ExitCode, const std::string&) {};
  std::string declined_;  // the last reason for tell_decline_
  std::function<void(const LastRoute&)> tell_route_ = [](const LastRoute&) {};
  std::optional<LastRoute> route_;  // the last one for tell_route_
  Find find_;
  Instant next_find_ = kNever;
  std::string find_failed_;  // last logged reason
  BoardWatch board_;
  Allowance allowance_;
  ModelKeeper model_;
  ModelTaker offers_;
  std::string watcher_program_;
  UpkeepTaker* upkeep_ = nullptr;
  bool has_crashed_ = false;
  std::unique_ptr<Worker> finder_;  // null without find_
  AgentRun::Parts parts_;
  std::unique_ptr<AgentRun> run_;  // null before run(); last, because its thread uses the parts
};

}  // namespace signet
