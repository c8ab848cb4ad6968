#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"

namespace signet {

namespace {

ExitCode run_revoke(const FleetCommand& command) {
  return give_order(command, "agent " + std::get<RevokeAgent>(command.order).name + " is revoked");
}

struct RevokeOptions {
  RevokeAgent order;
  AskingOptions asking;
};

}  // namespace

void add_revoke_command(CommandLine& line) {
  const auto options = std::make_shared<RevokeOptions>();
  Command command(
      line, "revoke",
      "Revoke an agent's key; its open marks end, and the next card of that name gets all.");
  command.required("name", options->order.name, "NAME", "The agent's name");
  options->asking.add_to(command);
  command.examples({"sudo signet revoke cellar"});
  command.on_parsed([options](std::string& errors) {
    return Call(run_revoke, FleetCommand{options->asking.checked(errors), options->order});
  });
}

}  // namespace signet
