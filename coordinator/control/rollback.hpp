// A board is *rolled back* if it uses a deployed earlier run that is its newest offer.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"

namespace signet {

/// The boards that are rolled back in one job.
struct Rollback {
  std::map<std::string, std::vector<std::string>> boards = {};  ///< by the run that they use
  bool is_of_all = false;                                       ///< of the job's boards
  bool follows_last_start = false;                              ///< no run has begun since

  /// The owner stops the timer to keep such a rollback, so the job is not overdue.
  bool suspends_age() const { return is_of_all && follows_last_start; }
  /// Such as "rolled back to run 3", or "rolled back to run 3 on 'attic'"; "" without any board.
  std::string text() const;
};

/// Cost: O(boards).
Rollback find_rollback(const Deployments& deployments, const std::string& job);

}  // namespace signet
