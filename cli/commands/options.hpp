#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/config/command_parser.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// The action of a valid command line. It logs its errors.
using Action = std::function<ExitCode()>;

/// The action that calls a function with the checked options of a command.
template <typename Options>
class Call {
 public:
  Call(ExitCode (*run)(const Options&), Options options)
      : run_(run), options_(std::move(options)) {}
  ExitCode operator()() const { return run_(options_); }
  const Options& options() const { return options_; }

 private:
  ExitCode (*run_)(const Options&);
  Options options_;
};

/// Parses the arguments of `signet`, without the program's name. Help and version end with code
/// Done; unknown words, missing values and invalid values end with Usage.
std::variant<Action, ExitNow> parse_signet_options(const std::vector<std::string>& arguments);

/// The parser, and what the given command made of its options.
struct CommandLine {
  CommandParser parser;
  Action action = {};
  std::string errors = {};  ///< one per line
};

/// A command of `signet`. The callback of on_parsed() owns the values of its options.
class Command : public CommandOptions {
 public:
  Command(CommandLine& line, const char* name, const char* description)
      : Command(line, line.parser.add(name, description)) {}
  /// For a command that was already added to the parser.
  Command(CommandLine& line, CommandOptions options) : CommandOptions(options), line_(line) {}

  /// If this command is given, `check` appends a line to `errors` for each invalid option, and
  /// returns the action. The action only runs if there are no errors.
  void on_parsed(std::function<Action(std::string& errors)> check);

 private:
  CommandLine& line_;
};

}  // namespace signet
