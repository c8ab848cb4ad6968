#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "cli/asking.hpp"
#include "cli/commands/options.hpp"
#include "core/job/job.hpp"

namespace signet {

// Options that several commands have. Numbers stay text until checked(), which appends a line to
// `errors` for each invalid option.

/// The options of commands that ask a coordinator.
class AskingOptions {
 public:
  void add_to(Command& command, std::chrono::seconds timeout = kAnswerTimeout);
  /// The same with --full.
  void add_with_table_to(Command& command);
  Asked checked(std::string& errors) const;

 private:
  Asked asked_;
  std::optional<std::string> timeout_;
};

/// Completes a command that has no other options than AskingOptions.
void add_asking_action(Command& command, ExitCode (*run)(const Asked&),
                       std::chrono::seconds timeout = kAnswerTimeout);

/// The same for a command that prints a TextTable.
void add_table_action(Command& command, ExitCode (*run)(const Asked&));

/// The options that override keys of a job.
class OverrideOptions {
 public:
  void add_to(Command& command);
  void add_rounds_to(Command& command);
  JobOverrides checked(std::string& errors) const;

 private:
  std::optional<std::string> agents_, seed_, rounds_;
};

/// The arguments that name a trained model.
void add_model_options(Command& command, std::string& model, std::optional<std::string>& job);

/// The seconds of a text such as "7d". If it is invalid, appends a line to `errors`.
std::optional<std::int64_t> parse_age(const std::string& option, std::string_view text,
                                      std::string& errors);

}  // namespace signet
