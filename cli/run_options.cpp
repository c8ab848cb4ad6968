#include "cli/run_options.hpp"

#include <string>

#include <CLI/CLI.hpp>

#include "core/config/command_line.hpp"

namespace signet {

struct RunOptions::Raw {
  PageCommand page;
  RoundsCommand rounds;
  std::optional<std::string> page_timeout, rounds_timeout, last;
  const CLI::App* page_command = nullptr;
  const CLI::App* rounds_command = nullptr;
};

RunOptions::RunOptions(CLI::App& app) : raw_(std::make_unique<Raw>()) {
  auto* page = app.add_subcommand("page", "Print the link to the status page.");
  add_asking_options(*page, raw_->page.asked, raw_->page_timeout);
  auto* rounds = app.add_subcommand("rounds", "Show the metrics of each round.");
  add_asking_options(*rounds, raw_->rounds.asked, raw_->rounds_timeout);
  rounds->add_flag("--csv", raw_->rounds.csv, "Print all rounds as CSV");
  rounds
      ->add_option("--last", raw_->last,
                   "Show only the last N rounds; default: 20, or all with --csv or --json")
      ->type_name("N");
  raw_->page_command = page;
  raw_->rounds_command = rounds;
}

RunOptions::~RunOptions() = default;

bool RunOptions::asked() const {
  return raw_->page_command->parsed() || raw_->rounds_command->parsed();
}

std::variant<PageCommand, RoundsCommand, ExitNow> RunOptions::command() const {
  std::string message;
  if (raw_->page_command->parsed()) {
    PageCommand command = raw_->page;
    check_asking_options(raw_->page_timeout, command.asked, message);
    if (!message.empty()) return usage_error("signet", message);
    return command;
  }
  RoundsCommand command = raw_->rounds;
  check_asking_options(raw_->rounds_timeout, command.asked, message);
  if (command.csv && command.asked.json)
    append_line(message, "--csv and --json cannot be used together");
  std::optional<std::int64_t> last;
  parse_integer("--last", raw_->last, last, message);
  if (last && *last < 1) append_line(message, "--last: is " + *raw_->last + "; must be 1 or more");
  if (!message.empty()) return usage_error("signet", message);
  if (last) command.last = static_cast<std::uint64_t>(*last);
  return command;
}

}  // namespace signet
