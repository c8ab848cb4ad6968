#include "cli/commands/shared_options.hpp"

#include <memory>

#include "coordinator/control/orders.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"

namespace signet {

void AskingOptions::add_to(Command& command, std::chrono::seconds timeout) {
  asked_.timeout = timeout;
  command.option("--state", asked_.state_file, "FILE", "State file of the run");
  command.option("--control", asked_.control_path, "PATH",
                 "Control socket of the coordinator; default: FILE.control if --state FILE is "
                 "given. Otherwise, signet looks for exactly one active socket (*.signet.control), "
                 "first in the current folder, then in /var/lib/signet-coordinator");
  command.flag("--json", asked_.json, "Print the result as JSON");
  command.option("--timeout-s", timeout_, "S",
                 "Timeout in seconds; default: " + std::to_string(timeout.count()));
  command.version_flag();
}

void AskingOptions::add_with_table_to(Command& command) {
  command.flag("--full", asked_.full, "Print all details, as for a pipe");
  add_to(command);
}

Asked AskingOptions::checked(std::string& errors) const {
  constexpr double kSecondsMin = 0.1, kSecondsMax = 3600;
  Asked asked = asked_;
  if (asked.state_file && asked.control_path)
    append_line(errors, "--state and --control cannot be used together");
  std::optional<double> seconds;
  parse_number("--timeout-s", timeout_, seconds, errors);
  if (!seconds) return asked;
  if (*seconds >= kSecondsMin && *seconds <= kSecondsMax)
    asked.timeout = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(*seconds));
  else
    append_line(errors, "--timeout-s: is " + *timeout_ + "; must be 0.1 to 3600 seconds");
  return asked;
}

void add_asking_action(Command& command, ExitCode (*run)(const Asked&),
                       std::chrono::seconds timeout) {
  const auto asking = std::make_shared<AskingOptions>();
  asking->add_to(command, timeout);
  command.on_parsed(
      [asking, run](std::string& errors) { return Call(run, asking->checked(errors)); });
}

void add_table_action(Command& command, ExitCode (*run)(const Asked&)) {
  const auto asking = std::make_shared<AskingOptions>();
  asking->add_with_table_to(command);
  command.on_parsed(
      [asking, run](std::string& errors) { return Call(run, asking->checked(errors)); });
}

void OverrideOptions::add_to(Command& command) {
  command.option("--agents", agents_, "N", "Override the job's round.agents");
  command.option("--seed", seed_, "S", "Override the job's seed");
  add_rounds_to(command);
}

void OverrideOptions::add_rounds_to(Command& command) {
  command.option("--rounds", rounds_, "R", "Override the job's stop.rounds");
}

JobOverrides OverrideOptions::checked(std::string& errors) const {
  JobOverrides overrides;
  parse_integer("--agents", agents_, overrides.agents, errors);
  parse_integer("--seed", seed_, overrides.seed, errors);
  parse_integer("--rounds", rounds_, overrides.rounds, errors);
  if (const auto valid = check_overrides(overrides); !valid)
    append_line(errors, valid.error().message);
  return overrides;
}

void add_model_options(Command& command, std::string& model, std::optional<std::string>& job) {
  command.required("model", model, "MODEL", "Trained model (.safetensors)");
  command.option("--job", job, "JOB", "Job file, for models without layer metadata");
}

std::optional<std::int64_t> parse_age(const std::string& option, std::string_view text,
                                      std::string& errors) {
  constexpr std::int64_t kMinute = 60, kHour = 60 * kMinute, kDay = 24 * kHour;
  std::string_view unit = text;
  const std::int64_t count = take_from_text<std::int64_t>(unit).value_or(0);
  for (const auto& [name, length] : {std::pair<std::string_view, std::int64_t>{"s", 1},
                                     {"m", kMinute},
                                     {"h", kHour},
                                     {"d", kDay},
                                     {"w", 7 * kDay}})
    if (unit == name && count >= 1 && count <= kTokenLifeMaxS / length) return count * length;
  append_line(errors, option + ": " + quoted_text(text) +
                          " is not allowed; give a whole number and a unit (s, m, h, d or w), such "
                          "as 7d; the maximum is 3650 days");
  return std::nullopt;
}

}  // namespace signet
