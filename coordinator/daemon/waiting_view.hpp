#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/daemon/operators.hpp"
#include "coordinator/lifecycle/lifecycle.hpp"
#include "coordinator/runs/saved_runs.hpp"

namespace signet {

/// What operators see while no round machine is running: a run that is being opened or sized, or
/// else the results of the last one.
class WaitingView final : public RunView {
 public:
  /// `fleet` is null without keys. `started` is the start of the process.
  WaitingView(const Lifecycle& life, const Enrolment* fleet, bool serving, Instant started)
      : life_(life), fleet_(fleet), serving_(serving), started_(started) {}

  void set_last_run(std::optional<SavedRun> run) { last_ = std::move(run); }
  const std::optional<SavedRun>& last_run() const { return last_; }
  /// Shows this run in place of the last one; none ends that.
  void set_starting(std::optional<StatusAnswer> run) { starting_ = std::move(run); }
  /// See StatusAnswer::problem.
  void set_problem(std::string problem) { problem_ = std::move(problem); }

  StatusAnswer status(Instant now) const override;
  AgentsAnswer agents(std::string_view after, Instant now) const override;
  Result<RoundRows> rounds(RoundId first) override;
  bool has_taken_part(const std::string& /*name*/) const override { return false; }

  std::string status_line(Instant now) const;
  std::size_t boards_expected() const;

 private:
  /// The connected and failed agents after a name: all, or more than an answer may have.
  std::vector<AgentAnswer> heard_agents(std::string_view after, Instant now) const;
  std::optional<AgentAnswer> answer_of(const Connections::Entry& board, Instant now) const;

  const Lifecycle& life_;
  const Enrolment* fleet_;
  bool serving_;
  Instant started_;
  std::optional<SavedRun> last_;
  std::optional<StatusAnswer> starting_;
  std::string problem_;
};

}  // namespace signet
