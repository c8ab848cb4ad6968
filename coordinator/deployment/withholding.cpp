#include "coordinator/deployment/withholding.hpp"

#include <algorithm>

#include "coordinator/deployment/task_label.hpp"
#include "core/base/margins.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

/// After round.withhold_days, half of the boards suffice.
bool may_lack_boards(const JobHistory& job) {
  const auto present = std::ranges::count_if(
      job.boards, [](const auto& board) { return board.second.last.attendance.took_part(); });
  const auto& days = job.last.withhold_days;
  return days && is_withheld_for(job, *days) && 2 * present >= std::ssize(job.boards);
}

bool has_same_label(const JobHistory& job) {
  return !job.last.classes.recalls.empty() && job.reference.classes.label == job.last.classes.label;
}

std::vector<LostClass> lost_in_last_run(const JobHistory& job) {
  if (!has_same_label(job)) return {};
  std::vector<LostClass> lost =
      lost_classes(job.reference.classes.recalls, job.last.classes.recalls);
  if (lost.empty() && takes_labels_from_periods(job.reference.classes.label) &&
      job.last.is_of_faults())
    lost =
        lost_faults(job.reference.classes.recalls, job.last.classes.recalls, job.last.normal_class);
  for (LostClass& one : lost) {
    if (lacks_test_data(one.earlier, job))
      one.how = "was not measured, because the run had no test data";
    else if (const auto boards = unmeasured_boards(one.earlier, job); !boards.empty())
      one.how = "was not measured, because " + names_text(boards, kBoardsNamed) +
                " missed the evaluation";
  }
  return lost;
}

bool has_worse_loss(const JobHistory& job) {
  const TrainingLosses &now = job.last.losses, &good = job.reference.losses;
  const bool is_comparable = job.last.compares_losses &&
                             job.last.settings == job.reference.settings && now.kind == good.kind;
  return is_comparable && now.last && good.last &&
         is_far_higher_loss(*now.last, *good.last, good.first);
}

/// Spoiled rows harm the shared model, and so raise the loss of every board. Those that have them
/// stand out: their losses have risen at least half as far as any.
std::vector<std::string> boards_with_worse_loss(const JobHistory& job) {
  std::map<std::string, double> rises;
  double most = 0;
  for (const auto& [name, board] : job.boards) {
    if (!board.last.train_loss) continue;
    const double before =
        job.reference.part_of(name).train_loss.value_or(job.reference.losses.last.value_or(0));
    most = std::max(most, rises[name] = *board.last.train_loss - before);
  }
  std::vector<std::string> names;
  for (const auto& [name, rise] : rises)
    if (rise > 0 && 2 * rise >= most) names.push_back(name);
  return names;
}

std::vector<std::string> names_of(const std::vector<LostClass>& lost) {
  std::vector<std::string> names;
  names.reserve(lost.size());
  for (const LostClass& one : lost) names.push_back(one.earlier.name);
  return names;
}

}  // namespace

bool is_withheld_for(const JobHistory& job, double days) {
  // The runs of a weekly timer do not end exactly seven days apart.
  constexpr double kDayS = 86400, kSlackDays = 0.5, kSlackShare = 0.1;
  const std::int64_t since = job.reference.withheld_since;
  return since != 0 && static_cast<double>(job.last.time - since) >=
                           (days - std::min(kSlackDays, kSlackShare * days)) * kDayS;
}

std::vector<std::string> unmeasured_boards(const ClassRecall& earlier, const JobHistory& job) {
  const KnownClasses& last = job.last.classes;
  const auto now = std::ranges::find(last.recalls, earlier.name, &ClassRecall::name);
  if (now == last.recalls.end() || now->recall) return {};
  std::vector<std::string> boards = last.unmeasured;
  if (earlier.lists_all_boards())
    std::erase_if(
        boards, [&](const auto& board) { return std::ranges::count(earlier.boards, board) == 0; });
  return boards;
}

bool lacks_test_data(const ClassRecall& earlier, const JobHistory& job) {
  const KnownClasses& last = job.last.classes;
  const auto is_measured = [](const ClassRecall& one) { return one.recall.has_value(); };
  return is_measured(earlier) && earlier.boards.empty() && last.unmeasured.empty() &&
         std::ranges::none_of(last.recalls, is_measured);
}

std::vector<std::string> lost_class_names(const JobHistory& job) {
  return names_of(lost_in_last_run(job));
}

std::string losses_text(const std::vector<std::string>& boards,
                        const std::vector<std::string>& classes) {
  std::string text;
  for (const std::string& board : boards) text += (text.empty() ? "" : ", ") + quoted_text(board);
  for (const std::string& name : classes)
    text += (text.empty() ? "the class " : " and the class ") + quoted_text(name);
  return text;
}

std::string losses_text(const JobHistory& job, const JudgedRun& run) {
  if (run.standing != Standing::Withheld && run.standing != Standing::NotUseful) return "";
  if (run.number == job.last.number)
    return losses_text(job.lacking_boards(), lost_class_names(job));
  return losses_text(run.lacking, names_of(run.withheld.lost));
}

std::string Withholding::text() const {
  if (!recorded.empty()) return recorded;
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
  if (!loss_is_worse) return "";
  return "its training loss is far above that of the last good run" +
         (worse.empty() ? "" : ", most of all on " + names_text(worse, kBoardsNamed));
}

Withholding withholding_of(const JobHistory& job, const std::vector<std::string>& ahead) {
  const FinishedRun& run = job.last;
  // Boards without held-out samples would take such a model unseen.
  Withholding found{.loss_has_risen = run.loss_has_risen};
  if (job.reference.run == 0) return found;  // The boards have nothing to lose.
  found.loss_is_worse = has_worse_loss(job);
  if (found.loss_is_worse) found.worse = boards_with_worse_loss(job);
  found.lost = lost_in_last_run(job);
  if (run.needs_all && !may_lack_boards(job)) found.absent = job.lacking_boards();
  if (has_same_label(job) || run.needs_all) found.ahead = ahead;
  return found;
}

}  // namespace signet
