// What the owner and the boards do to the histories of the simulated fleet, and the invariants that
// must hold after each event.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "coordinator/control/job_health.hpp"

namespace signet::weeks {

using Names = std::set<std::string>;

/// What is wrong with the log of a board.
enum class Log { Sound, Odd, Flooded, WithStrayClass, Spoiled };

/// Keeps its own record of the runs and the orders, and compares the coordinator with it.
class Referee {
 public:
  std::map<std::string, Log> logs;
  bool next_run_is_poor = false;
  std::set<std::uint64_t> moved_models;  ///< the runs whose model files are gone
  std::map<std::string, int> seen;       ///< how often each standing and each order has occurred

  /// Completes a run with what the boards' logs give, and lets the real code judge it.
  Standing end_run(RunAttendance run, Deployments& deployments);
  void fail_run(const std::string& job, std::uint64_t number, std::int64_t time,
                Deployments& deployments);
  /// The run need not have ended, and the order may be refused.
  void deploy(const DeployRun& order, Deployments& deployments, std::int64_t time);
  void forget(const std::string& board, Deployments& deployments);
  void delete_run(std::uint64_t number, Deployments& deployments);

  /// What a board makes of an offer. "cy" has so noisy a log that it declines nothing.
  BoardModel decision(const std::string& board, const ModelOffer& offer, BoardModel in_use) const;
  /// Checks the step of a real board from one model to the `next`.
  void check_step(const std::string& board, const BoardModel& in_use, const BoardModel& next) const;
  void check(const Deployments& deployments, const Connections& connections, Instant now);
  JobHealth health(const std::string& job, const Deployments& deployments,
                   const Connections& connections, Instant now) const;

 private:
  /// An offer to all boards.
  struct Accepted {
    std::uint64_t run = 0;
    Names in_model = {};
    Standing standing = {};  // when it was last seen
    std::int64_t withheld_since = 0;
  };
  struct Job {
    std::vector<Accepted> accepted;
    Names boards, forgotten, odd;
  };
  struct Offer {
    bool is_ordered = false;
    Names spared = {};
  };

  static SavedOffer offer_of(const RunAttendance& run);
  void add_logs(RunAttendance& run, const Deployments& deployments);
  void note_offer(const RunAttendance& run, const DeployRun* order, const Deployments& deployments);
  Accepted* reference_of(const std::string& job, const Deployments& deployments);
  std::vector<RunResult> listed(const Deployments& deployments) const;
  void let_boards_answer(Deployments& deployments) const;
  void check_yardsticks(const std::string& job, const Deployments& deployments);
  void check_views(const JobHealth& health, const Deployments& deployments) const;
  void check_models(const JobHealth& health, const Deployments& deployments,
                    const Connections& connections);
  void check_remedy(const std::string& job, const JobProblem& problem, const std::string& command,
                    const HealthFacts& facts);

  std::map<std::uint64_t, RunAttendance> runs_;  // those that have a model
  std::map<std::uint64_t, std::string> failed_;
  std::set<std::uint64_t> poor_, deleted_;
  std::map<std::string, Job> jobs_;
  std::map<std::uint64_t, Offer> offers_;
};

}  // namespace signet::weeks
