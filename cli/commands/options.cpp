#include "cli/commands/options.hpp"

#include <sstream>

#include <CLI/CLI.hpp>

#include "cli/commands/commands.hpp"
#include "core/base/version.hpp"
#include "core/config/command_line.hpp"
#include "core/config/help_examples.hpp"

namespace signet {

std::variant<Action, ExitNow> parse_signet_options(const std::vector<std::string>& arguments) {
  if (const auto help = help_arguments(arguments)) return parse_signet_options(*help);
  CLI::App app("Manage Signet training runs, use trained models, and simulate fleets.", "signet");
  app.set_version_flag("--version", std::string("signet ") + kVersion);
  app.require_subcommand(1);
  CommandLine line{app};
  for (const auto add : kCommands) add(line);
  std::vector<std::string> names;
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    names.push_back(command->get_name());
  if (auto refused = refuse_unknown_command("signet", names, arguments)) return std::move(*refused);
  try {
    app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Error& error) {
    std::ostringstream out, err;
    const int code = app.exit(error, out, err);
    return end_of_parsing("signet", code, out.str(), err.str());
  }
  if (!line.errors.empty()) return usage_error("signet", line.errors);
  return std::move(line.action);
}

Command::Command(CommandLine& line, const char* name, const char* description)
    : Command(line, *line.app.add_subcommand(name, description)) {}

void Command::flag(const char* name, bool& into, const std::string& help) {
  command_.add_flag(name, into, help);
}

void Command::required(const char* name, std::string& into, const char* type,
                       const std::string& help) {
  command_.add_option(name, into, help)->type_name(type)->required();
}

void Command::option(const char* name, std::string& into, const char* type,
                     const std::string& help) {
  command_.add_option(name, into, help)->type_name(type);
}

void Command::option(const char* name, std::optional<std::string>& into, const char* type,
                     const std::string& help) {
  command_.add_option(name, into, help)->type_name(type);
}

void Command::list(const char* name, std::vector<std::string>& into, const char* type,
                   const std::string& help) {
  command_.add_option(name, into, help)->type_name(type);
}

void Command::repeated(const char* name, std::vector<std::string>& into, const char* type,
                       const std::string& help) {
  command_.add_option(name, into, help)->type_name(type)->allow_extra_args(false);
}

void Command::version_flag() {
  command_.set_version_flag("--version", std::string("signet ") + kVersion);
}

void Command::heading(const char* title) {
  command_.option_defaults()->group(title);
}

void Command::examples(std::initializer_list<std::string> lines) {
  add_examples(line_.app, lines);
}

void Command::on_parsed(std::function<Action(std::string& errors)> check) {
  command_.callback(
      [&line = line_, check = std::move(check)] { line.action = check(line.errors); });
}

}  // namespace signet
