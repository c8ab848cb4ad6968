#pragma once

// The command lines of all programs. Only command_parser.cpp includes CLI11, which compiles slowly.

#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/config/exit_code.hpp"

namespace CLI {  // NOLINT: its own name
class App;
}

namespace signet {

/// Declares the options of one command; valid as long as its parser. The parser stores each value
/// in `into`, which must outlive the parsing. A name without "--" is a positional argument. `type`
/// is the name of the value in the help.
class CommandOptions {
 public:
  explicit CommandOptions(CLI::App& command) : command_(command) {}

  void flag(const char* name, bool& into, const std::string& help);
  void required(const char* name, std::string& into, const char* type, const std::string& help);
  void option(const char* name, std::string& into, const char* type, const std::string& help);
  void option(const char* name, std::optional<std::string>& into, const char* type,
              const std::string& help);
  /// Takes 0.1 to 3600 seconds.
  void seconds(const char* name, double& into, const std::string& help);
  /// Takes all following values.
  void list(const char* name, std::vector<std::string>& into, const char* type,
            const std::string& help);
  /// Takes one value each time it is given.
  void repeated(const char* name, std::vector<std::string>& into, const char* type,
                const std::string& help);
  void version_flag();

  /// Refuses two declared options together.
  void exclude(const char* name, const char* other);
  /// Replaces the help of a declared option.
  void describe(const char* name, const std::string& help);
  /// The help shows the following options under this heading.
  void heading(const char* title);
  void examples(std::initializer_list<std::string> lines);

  /// True if the parsed arguments name this command.
  bool is_given() const;
  /// The parser keeps `call`, and calls it after it has stored the values of this command.
  void when_given(std::function<void()> call);

 private:
  CLI::App& command_;
};

/// The parser of a program that takes one of several commands.
class CommandParser {
 public:
  CommandParser(const char* program, const char* description);
  ~CommandParser();

  CommandOptions add(const char* name, const char* description);

  /// Parses the arguments after the program's name; none if the given command can run. Help and
  /// version end with code Done; unknown words, missing values and invalid values end with Usage.
  std::optional<ExitNow> parse(const std::vector<std::string>& arguments);

 private:
  std::unique_ptr<CLI::App> app_;
  std::vector<std::string> commands_;
};

}  // namespace signet
