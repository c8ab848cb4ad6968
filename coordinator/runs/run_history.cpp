#include "coordinator/runs/run_history.hpp"

#include <utility>

#include "coordinator/runs/run_offer.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

std::vector<RunNoted> unrecorded_runs(std::span<const RunResult> runs, const RunFolders& folders,
                                      const Deployments& deployments) {
  std::vector<RunNoted> events;
  for (const RunResult& run : runs) {
    const std::uint64_t number = folders.number_of(run);
    if (number == 0 || run.judged.standing == Standing::None) continue;
    const JudgedRun* known = deployments.history(run.job).find(number);
    // Version 2 of the deployments had no times of declined runs.
    if (known != nullptr && known->time != 0) continue;
    JudgedRun found = known != nullptr ? *known : JudgedRun{.standing = run.judged.standing};
    found.number = number;
    found.time = run.time;
    if (found.standing == Standing::Good) found.withheld.recorded = folders.why_not_offered(number);
    if (!found.withheld.recorded.empty()) found.standing = Standing::Withheld;
    events.push_back({run.job, std::move(found)});
  }
  return events;
}

void add_standings(const std::string& folder, std::span<RunResult> runs) {
  auto record = load_deployments(folder);
  if (!record) log_warning("{}; declined runs are therefore not marked", record.error().message);
  Deployments deployments(record ? *std::move(record) : DeploymentRecord());
  const RunFolders folders(folder);
  for (const RunNoted& event : unrecorded_runs(runs, folders, deployments))
    deployments.note(event.job, event);
  for (RunResult& run : runs)
    if (const std::uint64_t number = folders.number_of(run); number != 0)
      run.judged = standing_in(deployments.history(run.job), number, run.state);
}

Result<SavedRun> read_judged_run(const std::string& state_file) {
  auto run = read_saved_run(state_file, LockedBy::Reader);
  if (!run || !RunFolders::is_run_folder(folder_of(run->result.state_file))) return run;
  const std::string folder = folder_of(folder_of(folder_of(run->result.state_file)));
  add_standings(folder, {&run->result, 1});
  run->status.judged = run->result.judged;
  return run;
}

}  // namespace signet
