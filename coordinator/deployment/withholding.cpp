#include "coordinator/deployment/withholding.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

/// None if the job's last offer is so old that half of the boards suffice.
std::vector<std::string> needed_absent_boards(const JobRecord& job) {
  constexpr double kDayS = 86400;
  std::vector<std::string> names;
  for (const auto& [name, board] : job.boards)
    if (!board.attendance.took_part()) names.push_back(name);
  const auto& days = job.last.withhold_days;
  const bool is_overdue =
      days && static_cast<double>(job.last.time - job.good_time) >= *days * kDayS;
  if (is_overdue && 2 * names.size() <= job.boards.size()) names.clear();
  return names;
}

}  // namespace

std::string few_names(const std::vector<std::string>& names) {
  constexpr std::size_t kShown = 3;
  if (names.size() <= kShown + 1) return names_text(names);
  return names_text({names.begin(), names.begin() + kShown}) + " and " +
         std::to_string(names.size() - kShown) + " more";
}

std::string Withholding::text() const {
  std::string without = absent.empty() ? "" : "it was trained without " + few_names(absent);
  if (!lost.empty()) {
    const auto& [earlier, how] = lost.front();
    const std::string of =
        !absent.empty() || earlier.boards.empty() ? "" : " of " + few_names(earlier.boards);
    return without + (absent.empty() ? "" : ", and ") + "the class " + quoted_text(earlier.name) +
           of + " " + how +
           (lost.size() > 1 ? " (and " + std::to_string(lost.size() - 1) + " more)" : "");
  }
  if (!absent.empty()) return without;
  if (!ahead.empty()) return "the coordinator does not know the last model of " + few_names(ahead);
  return loss_has_risen ? "its training loss has risen" : "";
}

Withholding withholding_of(const Deployments& deployments, const std::string& job) {
  const JobRecord* known = deployments.job(job);
  SIGNET_CHECK(known != nullptr, "the job has finished a run");
  const FinishedRun& run = known->last;
  // Boards without held-out samples would take such a model unseen.
  Withholding found{.loss_has_risen = run.loss_has_risen};
  if (known->good_run == 0) return found;  // The boards have nothing to lose.
  const bool has_classes =
      !run.classes.recalls.empty() && known->classes.label == run.classes.label;
  if (has_classes) found.lost = lost_classes(known->classes.recalls, run.classes.recalls);
  if (run.needs_all) found.absent = needed_absent_boards(*known);
  if (has_classes || run.needs_all) found.ahead = deployments.boards_ahead(job);
  return found;
}

}  // namespace signet
