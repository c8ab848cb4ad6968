// `serve` and `run` are one loop with different *sources* of runs. The state machines decide what
// happens, and this module does it: it opens files, moves messages and offers models.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/app/service.hpp"
#include "coordinator/daemon/agent_port.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/daemon/memory_guard.hpp"
#include "coordinator/daemon/sleep_guard.hpp"
#include "coordinator/daemon/waiting_view.hpp"
#include "core/platform/process/service.hpp"

namespace signet {

/// What `serve` and `run` do differently: where runs come from, and which files they have. See the
/// actions of Lifecycle.
class RunSource {
 public:
  virtual ~RunSource() = default;

  /// Answers with EventLoop::opened(), at once or later.
  virtual void open(const OpenRun& action) = 0;
  /// The run has its complete job and its state file.
  virtual void training_begins() = 0;
  virtual void save_failure(const SaveFailure& failure) = 0;
  virtual void release() = 0;
  virtual Status offer(std::uint64_t number) = 0;
  virtual void save_unfinished(const std::vector<std::uint64_t>& numbers) = 0;
  virtual void closed(const RunClosed& action) = 0;
  /// Replaces the saved traffic of a closed run, after the boards have fetched its model.
  virtual Status save_traffic(std::uint64_t number, const BoardTraffic& traffic) = 0;
  /// See Operators::Handlers.
  virtual std::optional<std::string> obey(const RunOrder& order) = 0;
  /// Called in each turn without a run. Returns false to end the loop.
  virtual bool idle() = 0;
};

/// The coordinator's only event loop. Each turn waits for a message or a deadline, passes the
/// events to Lifecycle and to the open run, and answers one request of an operator.
class EventLoop {
 public:
  /// The service's port and page must be open.
  EventLoop(Service& service, RunSource& source, const StopSignals& signals);

  /// Turns until a signal or the source ends it. Fails if the port cannot be reopened. `start`
  /// ends before the first turn.
  Status run(std::unique_ptr<LongStart> start);
  /// The exit code that the last run has caused.
  ExitCode exit_code() const { return code_; }

  Lifecycle& life() { return life_; }
  WaitingView& view() { return view_; }
  /// Passes an event to the life cycle, the models and the open run.
  void dispatch(const CoordinatorEvent& event);
  /// Runs a task on another thread, and its completion on that of the loop.
  void work_off(Worker::Task task);
  /// See Lifecycle::opened(). `run` must exist until RunSource::release().
  void opened(std::uint64_t number, Run& run);

 private:
  /// A run that is done, and whose traffic still grows by the download of its model.
  struct Download {
    std::uint64_t number = 0;
    TrafficCount count;
    Instant until;
    std::string undecided = {};  ///< the boards before this name have answered the offer
  };

  void turn();
  void wait();
  void look_for_sleep();
  void look_at_signals();
  void look_at_connections(Instant now);
  void train_new_model();
  void end_training();
  void follow_download(Instant now);
  void end_download();
  void guard_memory(Instant now);
  void notify(Instant now);
  void show_page(Instant now);
  void report_status(Instant now);
  void complete_status(StatusAnswer& status) const;
  void reconnect_agents(std::size_t dimension);

  void advance();
  void perform(const SendTo& action) { port_.send(action); }
  void perform(const Note& note);
  void perform(const HangUp& action) { service_.transport().hang_up(action.peer); }
  void perform(const OpenRun& action);
  void perform(const BeginSizing& action);
  void perform(const CompleteRun& action);
  void perform(const BeginTraining& action);
  void perform(const TellRun& action);
  void perform(const SaveFailure& action);
  void perform(const ReleaseRun& action);
  void perform(const OfferModel& action);
  void perform(const SaveUnfinished& action) { source_.save_unfinished(action.numbers); }
  void perform(const RunClosed& action);

  Service& service_;
  RunSource& source_;
  const StopSignals& signals_;
  Lifecycle life_;
  WaitingView view_;
  AgentPort port_;
  Run* run_ = nullptr;
  std::unique_ptr<Training> training_;
  ExitCode code_ = ExitCode::Done;
  Status ports_;
  std::int64_t turned_at_ = unix_time();
  Lifecycle::Phase shown_phase_ = Lifecycle::Phase::Idle;  // on the page
  Instant looked_at_{};                                    // for closed connections
  std::string counted_run_;  // StatusAnswer::run of the finished run that the traffic belongs to
  std::optional<Download> download_;
  bool was_sized_ = false;  // the open run has asked the boards for its sizes
  bool working_ = false;
  MemoryGuard guard_;
  SleepGuard sleep_;
  ServiceManager manager_;
  std::optional<Worker> worker_;  // none until it is needed; last, because its thread uses the run
};

}  // namespace signet
