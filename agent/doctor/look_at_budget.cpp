#include "agent/doctor/look_at_budget.hpp"

#include "agent/privacy/board_privacy.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/platform/files/files.hpp"
#include "core/privacy/ledger.hpp"

namespace signet {

namespace {

Finding judge_budget(const PrivacyRules& rules, const Ledger& ledger, const std::string& path) {
  // The last vote rarely fills the budget exactly.
  constexpr double kNearlyAll = 0.99;
  const double spent = ledger.loss().epsilon(rules.delta);
  const std::string limit = rules.epsilon_max ? " of " + short_number(*rules.epsilon_max) : "";
  Finding finding{"privacy", Finding::Level::Ok,
                  "epsilon " + short_number(spent) + limit + " spent in " +
                      counted(ledger.runs(), "run") + ", delta " + short_number(rules.delta) +
                      "; the ledger is " + path};
  if (rules.epsilon_max && spent >= kNearlyAll * *rules.epsilon_max) {
    finding.level = Finding::Level::Warning;
    finding.advice =
        "the budget is nearly or fully spent; raise privacy.epsilon_max to allow more training";
  }
  return finding;
}

}  // namespace

std::optional<Finding> look_at_budget(const PrivacyRules& rules, const std::string& state_folder,
                                      bool limited) {
  if (auto there = check_ledger_path(rules, state_folder); !there)
    return problem_of("privacy", there.error(), ExitCode::Configuration);
  const std::string path = ledger_path(rules, state_folder);
  const auto bytes = read_file(path);
  const bool is_new = !bytes && bytes.error().kind == ErrorKind::Missing;
  if (!bytes && !rules.epsilon_max && (is_new || rules.ledger.empty())) return std::nullopt;
  if (!bytes && !is_new)
    return limited ? Finding{"privacy", Finding::Level::Unseen, "this user may not read " + path}
                   : problem_of("privacy", bytes.error(), ExitCode::Other);
  const auto ledger = is_new ? Ledger() : Ledger::parse(to_text(*bytes));
  if (!ledger)
    return Finding{"privacy", Finding::Level::Problem, path + " " + ledger.error().message,
                   "restore the file from a backup, or delete it to count the spent privacy budget "
                   "from zero again"};
  // The service manager creates the state folder.
  const bool has_place = !rules.ledger.empty() || exists(state_folder);
  if (const Status writable = limited || !has_place ? Status() : check_writable(path); !writable)
    return problem_of("privacy", writable.error(), ExitCode::Other);
  return judge_budget(rules, *ledger, path);
}

}  // namespace signet
