#include "agent/privacy/board_privacy.hpp"

#include <optional>
#include <utility>

#include "agent/session/disclosure.hpp"
#include "agent/trainer/private_gradient.hpp"
#include "core/base/error.hpp"
#include "core/base/short_number.hpp"
#include "core/job/privacy_checks.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace {

/// The first read takes a lock for the life of the process, so that two agents cannot spend the
/// same budget.
LedgerFile ledger_file(const std::string& path) {
  const auto lock = std::make_shared<std::optional<PlainFile>>();
  const auto read = [path, lock]() -> Result<Bytes> {
    if (!*lock) {
      auto file = PlainFile::open(link_target(path) + ".lock");
      const Status locked = file ? file->lock() : Status(file.error());
      if (!locked) return Error{ErrorKind::Unavailable, locked.error().message};
      *lock = *std::move(file);
    }
    return read_file(path);
  };
  return {path, read, [path](ByteView text) { return write_file_atomically(path, text); }};
}

}  // namespace

std::string ledger_path(const PrivacyRules& rules, const std::string& state_folder) {
  return !rules.ledger.empty() || state_folder.empty() ? rules.ledger
                                                       : state_folder + "/privacy.ledger";
}

Status check_ledger_path(const PrivacyRules& rules, const std::string& state_folder) {
  if (!rules.epsilon_max || !ledger_path(rules, state_folder).empty()) return {};
  return make_error(ErrorKind::Missing,
                    "privacy.ledger: is not set, but privacy.epsilon_max requires it when the "
                    "agent does not run as a service",
                    "set privacy.ledger to a file for recording the spent privacy budget");
}

Result<BoardPrivacy> BoardPrivacy::open(const PrivacyRules& rules) {
  if (auto there = check_ledger_path(rules, service_state_folder()); !there) return there.error();
  const std::string path = ledger_path(rules, service_state_folder());
  std::optional<PrivacyLimit> limit;
  if (rules.epsilon_max) limit = {*rules.epsilon_max, rules.delta};
  BoardPrivacy board;
  board.has_limit_ = limit.has_value();
  board.has_file_ = !path.empty();
  board.budget_ = path.empty() ? std::make_shared<PrivacyBudget>()
                               : std::make_shared<PrivacyBudget>(ledger_file(path), limit);
  return board;
}

Result<Learner> BoardPrivacy::make_learner(const Job& job, const std::string& name,
                                           const Load& load) const {
  auto data = load(training_data_spec(job));
  auto learner = data ? Learner::create(job, name, *std::move(data)) : data.error();
  if (!learner && has_limit_ && !is_independent_of_samples(learner.error())) {
    log_error_lines(learner.error().message);
    log_error(
        "the error above is not sent to the coordinator, because it could reveal a sample. To hide "
        "the error, this board still takes part, but ignores its data and votes on noise alone. "
        "These votes still spend its privacy budget. Correct the data or the job, and restart the "
        "agent");
    learner = Learner::without_data(job, name);
  }
  if (!learner) return learner;
  learner->charge_to(budget_);
  log_price(job, *learner);
  return learner;
}

void BoardPrivacy::log_price(const Job& job, const Learner& learner) const {
  const PrivacyPlan& plan = learner.plan_of_privacy();
  log_info(
      "the job has a privacy budget of epsilon {} and delta {} for {} votes (sample rate {}, noise "
      "multiplier {}){}",
      plan.epsilon, plan.delta, plan.votes, short_number(plan.mechanism.sample_rate),
      plan.mechanism.noise, has_file_ ? "" : "; set privacy.ledger to record the spent budget");
  if (const auto votes = budget_->affordable(plan); votes && *votes < plan.votes)
    log_warning(
        "this board's privacy budget (privacy.epsilon_max) only allows {} more votes, but the run "
        "needs {}, one per round",
        *votes, plan.votes);
  const std::size_t needed = samples_needed(plan, learner.dimension(), job.round.agents);
  if (learner.data() != nullptr && learner.data()->size() < needed)
    log_warning(
        "this board has too few samples ({}), so privacy noise will dominate its votes. The job "
        "needs at least {} samples per board, and ten times as many for a good model. Collect more "
        "samples, use a smaller model, or raise privacy.epsilon",
        learner.data()->size(), needed);
}

}  // namespace signet
