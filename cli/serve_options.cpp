#include "cli/serve_options.hpp"

#include <chrono>

#include <CLI/CLI.hpp>

#include "core/config/command_line.hpp"

namespace signet {

struct ServeOptions::Raw {
  ServeCommand command;
  std::optional<std::string> timeout, agents, seed, rounds, number;
  CLI::App *start = nullptr, *stop = nullptr, *resume = nullptr, *runs = nullptr;
};

ServeOptions::ServeOptions(CLI::App& app) : raw_(std::make_unique<Raw>()) {
  Raw& raw = *raw_;
  raw.start = app.add_subcommand("start", "Start a run on `signet-coordinator serve`.");
  raw.start->add_option("job", raw.command.job_file, "Job file")->required()->type_name("JOB");
  raw.start
      ->add_option(
          "--data", raw.command.data,
          "File or folder of the test data, or \"\" for none; default: the coordinator's setting")
      ->type_name("PATH");
  raw.start->add_option("--agents", raw.agents, "Override the job's round.agents")->type_name("N");
  raw.start->add_option("--seed", raw.seed, "Override the job's seed")->type_name("S");
  raw.stop = app.add_subcommand("stop", "Stop the current run; it can be resumed later.");
  raw.resume = app.add_subcommand("resume", "Resume a run on `signet-coordinator serve`.");
  raw.resume
      ->add_option("run", raw.number,
                   "Run number, as listed by `signet runs`; default: the latest run")
      ->type_name("N");
  for (CLI::App* command : {raw.start, raw.resume})
    command->add_option("--rounds", raw.rounds, "Override the job's stop.rounds")->type_name("R");
  raw.runs = app.add_subcommand("runs", "List all runs, or compare some of them.");
  raw.runs->add_option("runs", raw.command.ids, "Runs to show side by side")->type_name("RUN");
  raw.runs->add_flag("--job", raw.command.print_job, "Print the complete job of one run");
  for (CLI::App* command : {raw.start, raw.stop, raw.resume, raw.runs})
    add_asking_options(*command, raw.command.asked, raw.timeout);
  for (CLI::App* command : {raw.start, raw.stop, raw.resume})
    command->get_option("--timeout-s")->description("Timeout in seconds; default: 600");
}

ServeOptions::~ServeOptions() = default;

bool ServeOptions::asked() const {
  return raw_->start->parsed() || raw_->stop->parsed() || raw_->resume->parsed() ||
         raw_->runs->parsed();
}

std::variant<ServeCommand, ExitNow> ServeOptions::command() const {
  using Action = ServeCommand::Action;
  ServeCommand command = raw_->command;
  command.action = raw_->start->parsed()    ? Action::Start
                   : raw_->stop->parsed()   ? Action::Stop
                   : raw_->resume->parsed() ? Action::Resume
                                            : Action::List;
  // The answer comes when test data are loaded, or the model is evaluated and written.
  if (command.action != Action::List) command.asked.timeout = std::chrono::minutes(10);
  std::string message;
  check_asking_options(raw_->timeout, command.asked, message);
  parse_integer("--agents", raw_->agents, command.overrides.agents, message);
  parse_integer("--seed", raw_->seed, command.overrides.seed, message);
  parse_integer("--rounds", raw_->rounds, command.overrides.rounds, message);
  if (const auto valid = check_overrides(command.overrides); !valid)
    append_line(message, valid.error().message);
  std::optional<std::int64_t> number;
  parse_integer("run", raw_->number, number, message);
  if (number && *number < 1) append_line(message, "run: must be 1 or more");
  command.number = static_cast<std::uint64_t>(number.value_or(0));
  if (command.print_job && (command.ids.size() != 1 || command.asked.json))
    append_line(message, "--job: needs exactly one run and cannot be combined with --json");
  if (!message.empty()) return usage_error("signet", message);
  return command;
}

}  // namespace signet
