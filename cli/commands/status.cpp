#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/watch.hpp"
#include "cli/watch_tables.hpp"
#include "coordinator/control/protocol.hpp"

namespace signet {

namespace {

Result<std::string> running_status(const CoordinatorLink& coordinator, bool json) {
  const auto status = coordinator.ask(status_question(), read_status);
  if (!status) return status.error();
  return json ? status_json(*status) : status_table(*status);
}

std::string saved_status(const SavedRun& run, bool json) {
  return json ? status_json(run.status, AnswerOf::StateFile) : status_table(run.status);
}

ExitCode run_status(const Asked& asked) {
  return watch_run(asked, running_status, saved_status);
}

}  // namespace

void add_status_command(CommandLine& line) {
  Command command(line, "status", "Show the status of a run.");
  command.examples({"signet status", "signet status --state rooms.signet --json"});
  add_asking_action(command, run_status);
}

}  // namespace signet
