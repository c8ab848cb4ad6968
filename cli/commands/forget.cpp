#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

struct ForgetCommand {
  Asked asked;
  ForgetBoard order;
};

ExitCode run_forget(const ForgetCommand& command) {
  const ForgetBoard& order = command.order;
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  if (auto done = coordinator->ask(run_order_text(order), read_done); !done)
    return not_done(done.error());
  if (command.asked.json) return show_answer("{}\n");
  return show_answer("board " + order.name + " is no longer awaited by " +
                     (order.job.empty() ? "any job" : "the job " + quoted_text(order.job)) + "\n");
}

struct ForgetOptions {
  std::string name;
  std::optional<std::string> job;
  AskingOptions asking;
};

}  // namespace

void add_forget_command(CommandLine& line) {
  const auto options = std::make_shared<ForgetOptions>();
  Command command(line, "forget", "Stop waiting for a board; it keeps its key and its models.");
  command.required("board", options->name, "BOARD", "The board's name");
  command.option("--job", options->job, "JOB",
                 "Only for the job with this name; default: all jobs");
  options->asking.add_to(command);
  command.examples({"sudo signet forget cellar", "sudo signet forget attic --job room"});
  command.on_parsed([options](std::string& errors) {
    return Call(run_forget, ForgetCommand{options->asking.checked(errors),
                                          {options->name, options->job.value_or("")}});
  });
}

}  // namespace signet
