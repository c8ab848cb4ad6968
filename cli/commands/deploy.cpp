#include <fmt/format.h>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "core/config/command_line.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

struct DeployCommand {
  Asked asked;
  DeployRun order;
};

ExitCode run_deploy(const DeployCommand& command) {
  const DeployRun& order = command.order;
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  if (auto offered = coordinator->ask(run_order_text(order), read_done); !offered)
    return not_done(offered.error());
  if (command.asked.json) return show_answer(fmt::format("{{\"id\": \"{}\"}}\n", order.number));
  return show_answer(fmt::format(
      "the model of run {} is offered to {}{}; `signet models` shows which boards use it\n",
      order.number, order.boards.empty() ? "all boards" : names_text(order.boards),
      order.new_normal ? ", with all their rows as the new normal"
      : order.force    ? ", even if it is worse than the current model"
                       : ""));
}

struct DeployOptions {
  std::string run;
  DeployRun order;
  AskingOptions asking;

  DeployCommand checked(std::string& errors) {
    std::optional<std::int64_t> number;
    parse_integer("run", std::optional(run), number, errors);
    if (number && *number < 1) append_line(errors, "run: must be 1 or more");
    order.number = static_cast<std::uint64_t>(number.value_or(0));
    return {asking.checked(errors), order};
  }
};

}  // namespace

void add_deploy_command(CommandLine& line) {
  const auto options = std::make_shared<DeployOptions>();
  Command command(line, "deploy", "Offer the model of a run to the boards again.");
  command.required("run", options->run, "N", "Run number, as listed by `signet runs`");
  command.list("boards", options->order.boards, "BOARD", "Boards to offer it to; default: all");
  command.flag("--force", options->order.force,
               "Use this model even if a board's current one is better, e.g. to roll back");
  command.flag(
      "--new-normal", options->order.new_normal,
      "Accept the boards' present rows as normal: their anomalies, dead sensors and errors");
  options->asking.add_to(command, kRunOrderTimeout);
  command.examples({"sudo signet deploy 3", "sudo signet deploy 2 attic cellar --force"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_deploy, options->checked(errors)); });
}

}  // namespace signet
