#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "coordinator/control/answer_waiting.hpp"
#include "coordinator/daemon/loop_parts.hpp"
#include "coordinator/round/lobby/lobby.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// The event loop while no run is open. Boards can enrol and stay connected, and operators and the
/// page get the results of the last run.
class IdleDaemon final : public RunView {
 public:
  explicit IdleDaemon(LoopParts parts);

  /// Waits a tenth of a second at most, and handles what has arrived.
  void turn();
  /// Set if the coordinator does not listen any more, and must end.
  const std::optional<Error>& failure() const { return failure_; }
  /// Runs `work` on another thread, and turns meanwhile.
  void work_off(const std::function<void()>& work);
  /// Turns until the boards have given a job its open sizes. Returns Lobby::result(), or nothing
  /// after a stop or failure(). `id` is that of the run.
  std::optional<Result<Job>> gather_sizes(const Job& job, DataSizes test, const std::string& id);

  /// Makes a run that was just opened wait for the connected boards.
  void hand_over(RoundMachine& machine) const;
  /// See Lobby::expect_back(). Call it after resume().
  void expect_back(const std::vector<std::string>& names);

  /// Forgets the connections, after another loop has had them, and asks the agents for a hello.
  void resume();
  void set_last_run(std::optional<SavedRun> run);
  const std::optional<SavedRun>& last_run() const { return last_; }
  /// Shows the state "starting" for this run; none: that of the last run.
  void set_starting(std::optional<StatusAnswer> run);
  /// See StatusAnswer::problem.
  void set_problem(std::string problem);

  StatusAnswer status(Instant now) const override;
  AgentsAnswer agents(std::string_view after, Instant now) const override;
  Result<RoundRows> rounds(RoundId first) override;
  bool has_taken_part(const std::string& /*name*/) const override { return false; }
  void fleet_changed(const CoordinatorEvent& event) override { step(event); }

 private:
  void step(const CoordinatorEvent& event);
  void forget_closed_connections();
  void look_for_closed_connections();
  std::size_t boards_expected() const;
  /// The connected and failed agents after a name: all, or more than an answer may have.
  std::vector<AgentAnswer> heard_agents(std::string_view after, Instant now) const;
  std::string status_line(Instant now) const;
  void changed() const;

  LoopParts parts_;
  Lobby lobby_;
  std::optional<SavedRun> last_;
  std::optional<StatusAnswer> starting_;
  std::string problem_;
  std::optional<Error> failure_;
  bool working_ = false;
  Instant next_look_{};      // for closed connections
  std::set<PeerId> closed_;  // their last messages may still be unread
  MemoryGuard guard_;
  ServiceManager service_;
  Worker worker_;
};

}  // namespace signet
