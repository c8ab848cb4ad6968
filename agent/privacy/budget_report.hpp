#pragma once

#include <optional>
#include <string>

#include "agent/config/config.hpp"
#include "core/base/board_budget.hpp"
#include "core/privacy/ledger.hpp"

namespace signet {

/// The budget of a board with these rules, which must have a limit. `left` is more than the
/// difference of limit and spent, because the epsilons of runs add up to less than their sum.
BoardBudget budget_after(const Ledger& ledger, const PrivacyRules& rules);

/// The budget that a board reports to its coordinator. It is computed from the ledger's file, and
/// again only if that has changed.
class BudgetReport {
 public:
  explicit BudgetReport(PrivacyRules rules);

  BoardBudget read();

 private:
  PrivacyRules rules_;
  std::optional<std::string> text_;  // of the ledger that budget_ is for
  BoardBudget budget_;
};

}  // namespace signet
