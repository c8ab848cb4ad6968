#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/control/protocol.hpp"

namespace signet {

namespace {

ExitCode run_stop(const Asked& asked) {
  const auto coordinator = connect_to(asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto status = coordinator->ask(status_question(), read_status);
  if (!status) return not_done(status.error());
  if (auto stopped = coordinator->ask(run_order_text(StopRun{}), read_done); !stopped)
    return not_done(stopped.error());
  if (asked.json) return show_answer("{}\n");
  return show_answer(
      status->serving
          ? "run " + status->id + " is stopped; `signet resume` continues it\n"
          : "the run is stopped; to resume it, repeat the same `signet-coordinator run` command\n");
}

}  // namespace

void add_stop_command(CommandLine& line) {
  Command command(line, "stop", "Stop the current run; it can be resumed later.");
  command.examples({"sudo signet stop"});
  add_asking_action(command, run_stop, kRunOrderTimeout);
}

}  // namespace signet
