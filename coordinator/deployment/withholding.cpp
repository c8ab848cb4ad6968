#include "coordinator/deployment/withholding.hpp"

#include <algorithm>

#include "coordinator/deployment/task_label.hpp"
#include "core/base/check.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

/// Until the job's last run. False if `since` is 0.
bool has_lasted(std::int64_t since, const JobRecord& job, double days) {
  // The runs of a weekly timer do not end exactly seven days apart.
  constexpr double kDayS = 86400, kSlackDays = 0.5, kSlackShare = 0.1;
  return since != 0 && static_cast<double>(job.last.time - since) >=
                           (days - std::min(kSlackDays, kSlackShare * days)) * kDayS;
}

/// After round.withhold_days, half of the boards suffice.
bool may_lack_boards(const JobRecord& job) {
  const auto present = std::ranges::count_if(
      job.boards, [](const auto& board) { return board.second.last.attendance.took_part(); });
  const auto& days = job.last.withhold_days;
  return days && is_withheld_for(job, *days) && 2 * present >= std::ssize(job.boards);
}

bool has_same_label(const JobRecord& job) {
  return !job.last.classes.recalls.empty() && job.classes.label == job.last.classes.label;
}

std::vector<LostClass> lost_in_last_run(const JobRecord& job) {
  if (!has_same_label(job)) return {};
  std::vector<LostClass> lost = lost_classes(job.classes.recalls, job.last.classes.recalls);
  if (lost.empty() && takes_labels_from_periods(job.classes.label) && job.last.is_of_faults())
    lost = lost_faults(job.classes.recalls, job.last.classes.recalls, job.last.normal_class);
  for (LostClass& one : lost)
    if (const auto boards = unmeasured_boards(one.earlier, job); !boards.empty())
      one.how = "was not measured, because " + names_text(boards, kBoardsNamed) +
                " missed the evaluation";
  return lost;
}

}  // namespace

bool is_withheld_for(const JobRecord& job, double days) {
  return has_lasted(job.withheld_since, job, days);
}

std::vector<std::string> unmeasured_boards(const ClassRecall& earlier, const JobRecord& job) {
  const KnownClasses& last = job.last.classes;
  const auto now = std::ranges::find(last.recalls, earlier.name, &ClassRecall::name);
  if (now == last.recalls.end() || now->recall) return {};
  std::vector<std::string> boards = last.unmeasured;
  if (earlier.lists_all_boards())
    std::erase_if(
        boards, [&](const auto& board) { return std::ranges::count(earlier.boards, board) == 0; });
  return boards;
}

std::vector<std::string> lost_class_names(const JobRecord& job) {
  std::vector<std::string> names;
  for (const LostClass& one : lost_in_last_run(job)) names.push_back(one.earlier.name);
  return names;
}

std::string losses_text(const std::vector<std::string>& boards,
                        const std::vector<std::string>& classes) {
  std::string text;
  for (const std::string& board : boards) text += (text.empty() ? "" : ", ") + quoted_text(board);
  for (const std::string& name : classes)
    text += (text.empty() ? "the class " : " and the class ") + quoted_text(name);
  return text;
}

std::string losses_text(const JobRecord& job) {
  return losses_text(job.lacking_boards(), lost_class_names(job));
}

std::string Withholding::text() const {
  std::string without =
      absent.empty() ? "" : "it was trained without " + names_text(absent, kBoardsNamed);
  if (!lost.empty()) {
    const auto& [earlier, how] = lost.front();
    const std::string of = !absent.empty() || earlier.boards.empty()
                               ? ""
                               : " of " + names_text(earlier.boards, kBoardsNamed);
    return without + (absent.empty() ? "" : ", and ") + "the class " + quoted_text(earlier.name) +
           of + " " + how +
           (lost.size() > 1 ? " (and " + std::to_string(lost.size() - 1) + " more)" : "");
  }
  if (!absent.empty()) return without;
  if (!ahead.empty())
    return "the coordinator does not know the last model of " + names_text(ahead, kBoardsNamed);
  if (loss_has_risen) return "its training loss has risen";
  return loss_is_worse ? "its training loss is far above that of the last good run" : "";
}

Withholding withholding_of(const Deployments& deployments, const std::string& job) {
  const JobRecord* known = deployments.job(job);
  SIGNET_CHECK(known != nullptr, "the job has finished a run");
  const FinishedRun& run = known->last;
  // Boards without held-out samples would take such a model unseen.
  Withholding found{.loss_has_risen = run.loss_has_risen};
  if (known->good_run == 0) return found;  // The boards have nothing to lose.
  constexpr double kWeekDays = 7;
  found.loss_is_worse =
      known->has_worse_loss() && !has_lasted(known->worse_since, *known, kWeekDays);
  found.lost = lost_in_last_run(*known);
  if (run.needs_all && !may_lack_boards(*known)) found.absent = known->lacking_boards();
  if (has_same_label(*known) || run.needs_all) found.ahead = deployments.boards_ahead(job);
  return found;
}

}  // namespace signet
