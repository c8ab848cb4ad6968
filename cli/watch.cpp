#include "cli/watch.hpp"

#include "coordinator/runs/run_history.hpp"

namespace signet {

namespace {

ExitCode exit_code_of(const StatusAnswer& saved) {
  if (saved.state == RunStatus::Done) return ExitCode::RunDone;
  if (saved.state == RunStatus::Failed) return ExitCode::TrainingFailed;
  return saved.state == RunStatus::Stopped ? ExitCode::RunStopped : ExitCode::RunKilled;
}

}  // namespace

ExitCode watch_run(const Asked& asked,
                   Result<std::string> (*running)(const CoordinatorLink&, const Asked&),
                   std::string (*saved)(const SavedRun&, const Asked&)) {
  const auto coordinator = connect_to(asked);
  if (coordinator) {
    const auto text = running(*coordinator, asked);
    return text ? show_answer(*text) : answer_failed(text.error());
  }
  // After other errors a coordinator may be running, so that the state file is not up to date.
  if (coordinator.error().kind != ErrorKind::Missing) return asking_failed(coordinator.error());
  const auto state_file = state_file_of(asked);
  if (!state_file) return asking_failed(state_file.error());
  if (state_file->empty()) return asking_failed(coordinator.error());
  const auto run = read_judged_run(*state_file);
  if (!run) return answer_failed(run.error());
  const ExitCode shown = show_answer(saved(*run, asked));
  return shown == ExitCode::Done ? exit_code_of(run->status) : shown;
}

}  // namespace signet
