#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/control/remedies.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

struct RetireCommand {
  Asked asked;
  std::string job;
};

ExitCode run_retire(const RetireCommand& command) {
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const Status retired = coordinator->ask(run_order_text(RetireJob{command.job}), read_done);
  if (!retired) return not_done(retired.error());
  if (command.asked.json) return show_answer("{}\n");
  return show_answer(
      "the job " + quoted_text(command.job) +
      " is retired; its runs and the boards' models stay, but raise no more alarms\n"
      "a new run brings it back, so remove its cron line, or disable its timer with\n"
      "`sudo systemctl disable --now`. A timer has the name of the job's file:\n  " +
      kListTimers + "\n");
}

struct RetireOptions {
  std::string job;
  AskingOptions asking;
};

}  // namespace

void add_retire_command(CommandLine& line) {
  const auto options = std::make_shared<RetireOptions>();
  Command command(line, "retire",
                  "Stop the reports and alarms of a job; its runs and the boards' models stay.");
  command.required("name", options->job, "NAME", "The job's name");
  options->asking.add_to(command);
  command.examples({"sudo signet retire room"});
  command.on_parsed([options](std::string& errors) {
    return Call(run_retire,
                RetireCommand{.asked = options->asking.checked(errors), .job = options->job});
  });
}

}  // namespace signet
