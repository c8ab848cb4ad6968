// Which model each board gets, and the orders that would change it. All of this follows from the
// job's history, its offers and the boards' reports.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"

namespace signet {

struct BoardPlan {
  enum class Why {
    None,      ///< no offer of the job applies to the board
    Newest,    ///< it gets the last offer for it
    Chosen,    ///< the same, and the owner has gone back to a run before the last good one
    HeldBack,  ///< it keeps its model, because its data are odd
  };
  Why why = Why::None;
  const SavedOffer* offer = nullptr;  ///< the newest that it may fetch; null: none
  const SavedOffer* held = nullptr;   ///< with HeldBack, the newer one that it does not get
};

/// Cost: O(offers).
BoardPlan plan_of(const Deployments& deployments, const std::string& job, const std::string& board);

/// The boards of a job that use the earlier run which the owner has chosen for them.
struct Rollback {
  std::map<std::string, std::vector<std::string>> boards = {};  ///< by the run that they use
  bool is_of_all = false;                                       ///< of the job's boards
  bool follows_last_start = false;                              ///< no run has begun since

  /// The owner stops the timer to keep such a rollback, so the job is not overdue.
  bool suspends_age() const { return is_of_all && follows_last_start; }
};

/// Cost: O(boards).
Rollback find_rollback(const Deployments& deployments, const std::string& job);

/// An order that the history accepts, with what the owner must know before giving it.
struct Remedy {
  DeployRun order;
  bool is_declined = false;    ///< the boards have declined its run
  bool ends_rollback = false;  ///< the owner has gone back from its run
};

/// The order, with --force if it needs that. None if its run was deleted.
std::optional<Remedy> try_order(const JobHistory& job, DeployRun order);

/// What an order to some boards is for.
enum class Wanted {
  Offered,  ///< the run that they are offered, even if it was declined
  Sound,    ///< the same unless it was declined, and otherwise their own run or the reference
};

/// Completes an order with the run that its first board should have. It then names only the boards
/// that should have the same run. None if there is no such run.
std::optional<Remedy> order_for(const Deployments& deployments, const std::string& job,
                                Wanted wanted, DeployRun order);

}  // namespace signet
