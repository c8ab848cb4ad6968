#pragma once

#include <functional>
#include <optional>

#include "coordinator/lifecycle/lifecycle.hpp"
#include "coordinator/lifecycle/offer_server.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/memory_store.hpp"
#include "tests/sim/weeks_board.hpp"
#include "tests/sim/weeks_history.hpp"

namespace signet::weeks {

using std::chrono::seconds;

inline constexpr Duration kStep = std::chrono::milliseconds(200), kWait = seconds(60);

/// A run as the disk and the checks know it.
struct RunRecord {
  enum class End { None, Offered, Withheld, Failed, Stopped };

  Job job;
  std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>();
  End end = End::None;
  std::string why = {};
  Names boards = {};
  std::map<std::string, std::set<std::uint64_t>> votes = {};  ///< the rounds of each board
  std::map<std::string, BoardFindings> attendance = {};       ///< by the coordinator
  Duration open_for{};                                        ///< while the coordinator was awake
};

/// A coordinator that serves, with its real state machines, and five boards on a virtual clock.
/// Each turn checks the rules of docs/runs.md against a record of its own.
///
/// The job "pumps" has open sizes, runs on ada, bob and cy, and is withheld for six hours if it
/// lacks one of them. "rooms" needs both di and eve. "crowd" never has enough boards.
class Fleet {
 public:
  Fleet();

  Referee referee;
  std::vector<Board> boards;
  std::map<std::uint64_t, RunRecord> runs;
  std::deque<std::string> waiting_starts;  ///< the jobs of `signet start --wait`
  int actions_until_crash = -1;            ///< of the life cycle; negative: no crash
  bool disk_is_full = false;               ///< offers cannot be saved

  void pass(Duration time);
  /// Fails the test unless `done` becomes true within `limit`.
  void pass_until(const std::function<bool()>& done, Duration limit);
  /// Starts a run, and returns it after its end.
  const RunRecord& train(const std::string& job);
  /// Only the boards go on. They reconnect when the coordinator is awake again.
  void sleep(Duration time);
  void restart();
  void stop_run();
  void forget(const std::string& board);
  /// Replaces the saved offers and reports by earlier ones, and restarts.
  void restore(DeploymentRecord backup);
  void delete_run(std::uint64_t number);
  void deploy(const DeployRun& order);
  void check_histories() { referee.check(deployments(), process_->connections, now_); }
  JobHealth health(const std::string& job) const {
    return referee.health(job, deployments(), process_->connections, now_);
  }

  Instant now() const { return now_; }
  Lifecycle& life() { return process_->life; }
  const Deployments& deployments() const { return process_->deployments; }

 private:
  /// All that a crash loses.
  struct Process {
    Process(DeploymentRecord record, Instant now)
        : deployments(std::move(record)), life(connections, deployments, true, now) {}

    Connections connections;
    Deployments deployments;
    OfferServer offers{connections, deployments};
    Lifecycle life;
    std::function<void()> work;  // is finished in the next turn
    std::string ordered_job;
    std::uint64_t number = 0;
    std::unique_ptr<Store> store;
    std::unique_ptr<RoundMachine> machine;
    bool trains = false;
    std::optional<RunSummary> summary;
  };

  void turn();
  void receive(const Board& from, const Frames& frames);
  void dispatch(const CoordinatorEvent& event);
  void send(const PeerId& peer, const Frames& frames);
  void send_offers();
  void drop_connections();
  void advance();
  void perform(const LifecycleAction& action);
  void open(const OpenRun& action);
  void open_machine();
  void step_run(const CoordinatorEvent& event);
  void offer();
  void save_deployments();
  std::int64_t time() const { return now_.time_since_epoch() / seconds(1); }
  void fail_run(const std::string& why);
  void check_beginning();
  void check_attendance();
  void check_waits();
  RunRecord& run() { return runs.at(process_->number); }

  Instant now_{seconds(1000)};
  std::uint64_t connections_ = 0;
  std::vector<std::uint64_t> unfinished_;
  DeploymentRecord saved_;
  Duration stalled_for_{};  // the current run, since its last round
  std::unique_ptr<Process> process_;
};

}  // namespace signet::weeks
