#include "agent/trainer/privacy_budget.hpp"

#include <algorithm>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/short_number.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kBlocksOfRun = 100;

}  // namespace

Status PrivacyBudget::load() {
  if (ledger_) return {};
  Ledger ledger;
  if (file_) {
    const auto bytes = file_->read();
    if (!bytes && bytes.error().kind != ErrorKind::Missing)
      return Error{ErrorKind::Unavailable,
                   "the privacy ledger cannot be read: " + bytes.error().message,
                   Cause::LedgerUnreadable};
    auto parsed = bytes ? Ledger::parse(to_text(*bytes)) : Ledger();
    if (!parsed)
      return make_error(ErrorKind::Unavailable, "the privacy ledger is damaged: " + file_->path,
                        "restore it from a backup, or delete it to reset the spent budget",
                        Cause::LedgerDamaged);
    ledger = *std::move(parsed);
  }
  loss_ = ledger.loss();
  ledger_ = std::move(ledger);
  return {};
}

Result<std::uint64_t> PrivacyBudget::affordable(const PrivacyPlan& plan) {
  if (auto loaded = load(); !loaded) return loaded.error();
  if (!limit_) return plan.votes;
  std::uint64_t low = 0, high = plan.votes;
  while (low < high) {
    const std::uint64_t middle = high - (high - low) / 2;
    if (loss_.plus(plan.of_vote, middle).epsilon(limit_->delta) <= limit_->epsilon) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low;
}

Status PrivacyBudget::reserve(RoundId round, const PrivacyPlan& plan) {
  const auto most = affordable(plan);
  if (!most) return most.error();
  Ledger next = ledger_.value_or(Ledger());
  const std::uint64_t charged = next.votes(run_, mechanism_);
  const std::uint64_t assumed = file_ || charged > 0 ? 0 : round.value;
  if (charged + assumed >= plan.votes)
    return Error{ErrorKind::Full, "the privacy budget of this run is spent", Cause::RunBudgetSpent};
  if (limit_ && *most == 0)
    return Error{ErrorKind::Full,
                 "the privacy budget of this board is spent: it has used epsilon " +
                     short_number(loss_.epsilon(limit_->delta)) +
                     ", and another vote would exceed privacy.epsilon_max = " +
                     short_number(limit_->epsilon),
                 Cause::BoardBudgetSpent};
  const std::uint64_t votes = std::min({block_, plan.votes - charged - assumed, *most});
  Status saved = next.add(run_, mechanism_, assumed + votes);
  if (saved && file_) saved = file_->write(view_bytes(next.text()));
  if (!saved)
    return Error{ErrorKind::Unavailable,
                 "the privacy ledger cannot be saved: " + saved.error().message,
                 Cause::LedgerNotSaved};
  ledger_ = std::move(next);
  loss_ = loss_.plus(plan.of_vote, assumed + votes);
  reserved_ = votes;
  block_ = std::clamp<std::uint64_t>(plan.votes / kBlocksOfRun, 1, 2 * block_);
  return {};
}

Status PrivacyBudget::charge(RunId run, RoundId round, const PrivacyPlan& plan) {
  if (run != run_ || plan.mechanism != mechanism_) {
    run_ = run;
    mechanism_ = plan.mechanism;
    reserved_ = 0;
    block_ = 1;
  }
  if (reserved_ == 0)
    if (auto reserved = reserve(round, plan); !reserved) return reserved;
  --reserved_;
  return {};
}

std::uint64_t PrivacyBudget::used() const {
  return ledger_ ? ledger_->votes(run_, mechanism_) - reserved_ : 0;
}

}  // namespace signet
