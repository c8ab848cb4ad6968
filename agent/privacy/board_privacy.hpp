#pragma once

#include <functional>
#include <memory>
#include <string>

#include "agent/config/config.hpp"
#include "agent/trainer/learner.hpp"

namespace signet {

/// The ledger's file for a service with this state folder. "" if there is neither a folder nor
/// privacy.ledger.
std::string ledger_path(const PrivacyRules& rules, const std::string& state_folder);

/// Fails with Missing if the board has a limit, but no place for its ledger.
Status check_ledger_path(const PrivacyRules& rules, const std::string& state_folder);

/// Makes the learners of private jobs, with the budget and the ledger of this board.
class BoardPrivacy {
 public:
  /// Fails like check_ledger_path().
  static Result<BoardPrivacy> open(const PrivacyRules& rules);

  using Load = std::function<Result<std::shared_ptr<const Dataset>>(const DataSpec&)>;
  /// Logs what the job costs. Fails like `load` and Learner::create(). A board with a limit hides
  /// errors that depend on its samples, because a coordinator could otherwise test for single
  /// values: it logs the error, and votes on noise alone.
  Result<Learner> make_learner(const Job& job, const std::string& name, const Load& load) const;

 private:
  BoardPrivacy() = default;
  void log_price(const Job& job, const Learner& learner) const;

  bool has_limit_ = false, has_file_ = false;
  std::shared_ptr<PrivacyBudget> budget_;
};

}  // namespace signet
