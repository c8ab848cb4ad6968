#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"

namespace signet {

namespace {

ExitCode run_rename(const FleetCommand& command) {
  const auto& order = std::get<RenameAgent>(command.order);
  return give_order(command, "agent " + order.name + " is called " + order.to + " from now on");
}

struct RenameOptions {
  RenameAgent order;
  AskingOptions asking;
};

}  // namespace

void add_rename_command(CommandLine& line) {
  const auto options = std::make_shared<RenameOptions>();
  Command command(line, "rename",
                  "Rename an agent; it keeps its key and marks, and gets those of its new name.");
  command.required("name", options->order.name, "OLD", "The agent's name");
  command.required("to", options->order.to, "NEW", "Its new name");
  options->asking.add_to(command);
  command.examples({"sudo signet rename cellar basement"});
  command.on_parsed([options](std::string& errors) {
    return Call(run_rename, FleetCommand{options->asking.checked(errors), options->order});
  });
}

}  // namespace signet
