// The coordinator has at most one open run, which passes through *phases*. A run that cannot train
// *gives way* to another job's run, and reopens later. Between runs, boards stay connected, and
// fetch the models that they are offered.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"
#include "coordinator/lifecycle/actions.hpp"
#include "coordinator/lifecycle/connections.hpp"
#include "coordinator/lifecycle/sizing.hpp"

namespace signet {

class RoundMachine;

/// Leads one run after another through their phases, limits their waits for boards, and answers the
/// agents while no run needs them. docs/rules.md has the rules.
///
/// A state machine without I/O or clock. After each call, perform the actions of next().
class Lifecycle {
 public:
  enum class Phase {
    Idle,
    Opening,    ///< the files are read, and the boards of the last run come back
    Sizing,     ///< the boards' data complete the job
    Training,   ///< the round machine has the agents
    Finishing,  ///< the results are saved, and the model is offered
  };
  /// A run that is not finished.
  struct Task {
    std::uint64_t number = 0;  ///< 0: a new run, until it is opened
    std::string job = {};
    Duration waited{};  ///< for boards, before it gave way
  };

  static constexpr Duration kRetryAfter = std::chrono::minutes(1);
  /// A longer time between two calls of tick() counts as sleep.
  static constexpr Duration kTickMax = std::chrono::seconds(5);

  /// `serving`: other runs may follow. Otherwise no wait for round.agents ends.
  Lifecycle(Connections& connections, const Deployments& deployments, bool serving, Instant now)
      : connections_(connections), deployments_(deployments), serving_(serving), now_(now) {}

  std::optional<LifecycleAction> next();
  void tick(Instant now);
  /// The machine has slept for this time, which `now` may lack.
  void wake(Instant now, Duration slept);
  /// Takes an event of a peer or of the fleet. Returns true if the round machine is to get it.
  bool receive(Instant now, const CoordinatorEvent& event);

  // Orders:
  /// Adds a run that was not finished before a restart.
  void restore(Task task) { unfinished_.push_back(std::move(task)); }
  /// True if there is no current run, or if that gives way to `waiting_job`. It never does to "".
  bool accepts(const std::string& waiting_job) const;
  /// Begins a new run (0), or resumes one. Needs accepts().
  void start(std::uint64_t number);
  /// Stops the current run, or the retries of the last one.
  void stop();
  /// Closes the current run, which stays unfinished, and opens no other.
  void shut_down();

  // Answers to actions. `machine` must exist until ReleaseRun.
  /// `machine` is null if the job has open sizes; `test` is for Sizing.
  void opened(std::uint64_t number, Job job, DataSizes test, const RoundMachine* machine);
  /// The run cannot be opened, and is not tried again.
  void refused();
  void completed(const RoundMachine& machine);
  void fail(Error error);
  /// `over`: the run has come to its end. After a `problem`, it is tried again.
  void ended(bool over, const std::string& problem);
  /// In place of ended(): the run has stopped before its first round, and is opened again at once.
  void reopen();
  void offered(const std::string& problem) { close(problem.empty(), problem); }

  Phase phase() const { return phase_; }
  const Connections& connections() const { return connections_; }
  /// None while idle.
  const std::optional<Task>& task() const { return task_; }
  /// True while an operator waits for a run to be opened.
  bool has_order() const { return ordered_ || successor_; }
  bool retries() const { return retry_at_ != kNever; }
  /// The runs that have given way, in the order in which they reopen.
  std::vector<std::uint64_t> postponed() const;
  /// Null unless sizes are being collected.
  const Sizing* sizing() const { return sizing_ ? &*sizing_ : nullptr; }
  /// How much longer the run waits for boards. None if it lacks none, or waits without a limit.
  std::optional<Duration> wait_left() const;
  /// True if a run of the job is open, or will reopen by itself.
  bool has_run_of(const std::string& job) const;
  /// True if the open run has begun, and the board has been ready in it.
  bool has_member(const std::string& board) const;
  /// True during a run, unless it waits for its first boards, or no round could close for a
  /// minute because boards pause or are gone. It also stays true while far boards may return.
  bool needs_machine_awake() const;

 private:
  /// Why the current run is closed early; later ones take precedence.
  enum class Interruption { None, Reopens, GivesWay, Stopped };

  void open_next();
  void open(Task task, bool ordered);
  void leave_opening();
  void begin_training(bool reconnects);
  void step_sizing(const CoordinatorEvent& event, const std::string& sender);
  void answer_without_run(const PeerMessage& message, Connection* sender);
  void answer_idle_hello(const PeerMessage& message, const Hello& hello, Connection* sender);
  void dismiss_agents();
  void interrupt(Interruption why);
  bool is_interrupted() const { return interruption_ != Interruption::None || shuts_down_; }
  void close(bool over, const std::string& problem);
  void become_idle();
  void send(const PeerId& peer, const Message& message);
  void add(LifecycleAction action) { actions_.push_back(std::move(action)); }

  // In lifecycle_waiting.cpp:
  BoardWait board_wait() const;
  void begin_wait();
  void look_for_far_boards();
  void extend_wait();
  void pass_time(Duration time);
  void end_wait();
  const AwaitedBoards* awaited() const;
  bool has_begun() const;
  bool is_limited() const;
  bool is_present(const std::string& board) const;
  std::size_t present() const;
  std::size_t needed() const;
  bool lacks_boards() const;
  bool is_stalled() const;
  std::string lack_text() const;
  void give_up(std::string why);

  Connections& connections_;
  const Deployments& deployments_;
  bool serving_;
  Instant now_;  // of the last tick()
  std::deque<LifecycleAction> actions_;

  Phase phase_ = Phase::Idle;
  std::deque<Task> unfinished_;  // without task_; while retries(), the first one has a problem
  std::optional<std::uint64_t> successor_;  // the ordered run that task_ gives way to
  Instant retry_at_ = kNever;
  bool shuts_down_ = false;
  std::uint64_t too_old_ = 0;  // refused hellos of other releases

  // The current run:
  std::optional<Task> task_;
  bool ordered_ = false;
  Interruption interruption_ = Interruption::None;
  std::optional<Job> job_;  // none before opened()
  DataSizes test_;
  std::optional<Sizing> sizing_;
  const RoundMachine* machine_ = nullptr;
  std::set<std::string> invited_;  // the boards that the next phase waits for
  bool has_far_boards_ = false;
  // Its current wait:
  Duration waited_{}, wait_{};
  Duration stalled_{};  // in the open round
  bool wait_over_ = false;
  std::optional<RoundId> round_;  // none before the run has begun
};

}  // namespace signet
