#include "agent/privacy/budget_report.hpp"

#include <cmath>
#include <utility>

#include "agent/privacy/board_privacy.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

// A run costs about as much as one Gaussian mechanism with the same epsilon.
BoardBudget budget_after(const Ledger& ledger, const PrivacyRules& rules) {
  const double limit = rules.epsilon_max.value_or(0);
  if (ledger.runs() == 0) return {limit, 0.0, limit};
  const PrivacyLoss loss = ledger.loss();
  const auto run_with = [](double noise) { return PrivacyLoss(Mechanism{1, noise}); };
  double low = kNoiseMin / 10, high = kNoiseMax;
  while (high > 1.0001 * low) {
    const double noise = std::sqrt(low * high);
    (loss.plus(run_with(noise), 1).epsilon(rules.delta) <= limit ? high : low) = noise;
  }
  const double left = high < kNoiseMax ? run_with(high).epsilon(rules.delta) : 0;
  return {limit, loss.epsilon(rules.delta), std::floor(100 * left) / 100};
}

BudgetReport::BudgetReport(PrivacyRules rules) : rules_(std::move(rules)) {}

BoardBudget BudgetReport::read() {
  if (!rules_.epsilon_max) return {};
  const auto bytes = read_file(ledger_path(rules_, service_state_folder()));
  if (!bytes && bytes.error().kind != ErrorKind::Missing) return {rules_.epsilon_max};
  const std::string text = bytes ? to_text(*bytes) : Ledger().text();
  if (text == text_) return budget_;
  const auto ledger = Ledger::parse(text);
  text_ = text;
  budget_ = ledger ? budget_after(*ledger, rules_) : BoardBudget{rules_.epsilon_max};
  return budget_;
}

}  // namespace signet
