#pragma once

#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/config/exit_code.hpp"

namespace CLI {  // NOLINT: its own name
class App;
}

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

/// The parser, and what the given command made of its options. The files of the commands use it
/// through Command, because CLI11 compiles slowly.
struct CommandLine {
  CLI::App& app;
  Action action = {};
  std::string errors = {};  ///< one per line
};

/// Declares one command. The parser stores each value in `into`, which must outlive it: the
/// callback of on_parsed() owns these values. A name without "--" is a positional argument. `type`
/// is the name of the value in the help.
class Command {
 public:
  Command(CommandLine& line, const char* name, const char* description);
  /// For a command that was already added to the parser.
  Command(CommandLine& line, CLI::App& command) : line_(line), command_(command) {}

  void flag(const char* name, bool& into, const std::string& help);
  void required(const char* name, std::string& into, const char* type, const std::string& help);
  void option(const char* name, std::string& into, const char* type, const std::string& help);
  void option(const char* name, std::optional<std::string>& into, const char* type,
              const std::string& help);
  /// Takes all following values.
  void list(const char* name, std::vector<std::string>& into, const char* type,
            const std::string& help);
  /// Takes one value each time it is given.
  void repeated(const char* name, std::vector<std::string>& into, const char* type,
                const std::string& help);
  void version_flag();
  /// The help shows the following options under this heading.
  void heading(const char* title);
  void examples(std::initializer_list<std::string> lines);

  /// If this command is given, `check` appends a line to `errors` for each invalid option, and
  /// returns the action. The action only runs if there are no errors.
  void on_parsed(std::function<Action(std::string& errors)> check);

 private:
  CommandLine& line_;
  CLI::App& command_;
};

}  // namespace signet
