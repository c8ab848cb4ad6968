#include "cli/board_models.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/watch.hpp"
#include "cli/watch_tables.hpp"
#include "coordinator/control/protocol.hpp"

namespace signet {

namespace {

Result<std::string> running_status(const CoordinatorLink& coordinator, const Asked& asked) {
  const auto status = coordinator.ask(status_question(), read_status);
  if (!status) return status.error();
  if (asked.json) return status_json(*status);
  const TextLayout layout = asked.layout();
  if (layout.is_full() || status->jobs.empty()) return status_table(*status, layout);
  auto runs = coordinator.ask(runs_question(""), read_runs);
  if (!runs) return runs.error();
  auto boards = ask_for_models(coordinator);
  if (!boards) return boards.error();
  return status_table(*status, layout, {.runs = *std::move(runs), .boards = *std::move(boards)});
}

std::string saved_status(const SavedRun& run, const Asked& asked) {
  return asked.json ? status_json(run.status, AnswerOf::StateFile)
                    : status_table(run.status, asked.layout());
}

ExitCode run_status(const Asked& asked) {
  return watch_run(asked, running_status, saved_status);
}

}  // namespace

void add_status_command(CommandLine& line) {
  Command command(line, "status", "Show the health of the jobs, and the status of a run.");
  command.examples({"signet status", "signet status --state rooms.signet --json"});
  add_table_action(command, run_status);
}

}  // namespace signet
