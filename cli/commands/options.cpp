#include "cli/commands/options.hpp"

#include "cli/commands/commands.hpp"
#include "core/config/command_line.hpp"

namespace signet {

std::variant<Action, ExitNow> parse_signet_options(const std::vector<std::string>& arguments) {
  CommandLine line{
      {"signet", "Manage Signet training runs, use trained models, and simulate fleets."}};
  for (const auto add : kCommands) add(line);
  if (auto ended = line.parser.parse(arguments)) return std::move(*ended);
  if (!line.errors.empty()) return usage_error("signet", line.errors);
  return std::move(line.action);
}

void Command::on_parsed(std::function<Action(std::string& errors)> check) {
  when_given([&line = line_, check = std::move(check)] { line.action = check(line.errors); });
}

}  // namespace signet
