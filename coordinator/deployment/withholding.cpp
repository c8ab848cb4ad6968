#include "coordinator/deployment/withholding.hpp"

#include <vector>

#include "core/data/names.hpp"

namespace signet {

namespace {

std::vector<std::string> absent_boards(const RunAttendance& run, const JobRecord& job) {
  std::vector<std::string> names;
  for (const auto& [name, earlier] : job.boards)
    if (const auto now = run.boards.find(name);
        now == run.boards.end() || now->second == Attendance::Absent)
      names.push_back(name);
  return names;
}

}  // namespace

std::string reason_to_withhold(const RunAttendance& run, bool needs_all,
                               const Deployments& deployments) {
  const JobRecord* job = deployments.job(run.job);
  if (job == nullptr) return "";
  const std::string deploy = "`signet deploy " + std::to_string(run.number) + "`";
  const bool has_classes = !run.classes.recalls.empty() && job->classes.label == run.classes.label;
  const std::string lost =
      has_classes ? lost_classes(job->classes.recalls, run.classes.recalls) : "";
  const std::vector<std::string> absent = absent_boards(run, *job);
  if (needs_all && !absent.empty())
    return "it was trained without " + names_text(absent) + (lost.empty() ? "" : ", and " + lost) +
           "; " + deploy + " offers it anyway, `signet forget " +
           (absent.size() == 1 ? absent.front() : "BOARD") +
           "` gives up the board, and round.retrain_share = 0.5 in the job accepts such runs";
  if (!lost.empty())
    return lost + "; " + deploy + " accepts this loss for good" +
           (absent.empty() ? ". To keep a rare class, copy its rows to a file of their own in the "
                             "board's data folder (docs/runs.md)"
                           : "");
  const std::vector<std::string> ahead = deployments.boards_ahead(run.job);
  if (ahead.empty() || !(has_classes || needs_all)) return "";
  return "the coordinator does not know the last model of " + names_text(ahead) +
         ", as after a restored backup; check that no board or class is lacking, then run " +
         deploy;
}

}  // namespace signet
