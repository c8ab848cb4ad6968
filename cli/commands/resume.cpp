#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "core/config/command_line.hpp"

namespace signet {

namespace {

struct ResumeCommand {
  Asked asked;
  ResumeRun order;
};

ExitCode run_resume(const ResumeCommand& command) {
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto number = coordinator->ask(run_order_text(command.order), read_number);
  return number ? show_run_number(*number, "resumed", command.asked.json)
                : not_done(number.error());
}

struct ResumeOptions {
  std::optional<std::string> run;
  OverrideOptions overrides;
  AskingOptions asking;

  ResumeCommand checked(std::string& errors) const {
    const Asked asked = asking.checked(errors);
    const auto rounds = overrides.checked(errors).rounds;
    std::optional<std::int64_t> number;
    parse_integer("run", run, number, errors);
    if (number && *number < 1) append_line(errors, "run: must be 1 or more");
    return {asked, {static_cast<std::uint64_t>(number.value_or(0)), rounds}};
  }
};

}  // namespace

void add_resume_command(CommandLine& line) {
  const auto options = std::make_shared<ResumeOptions>();
  Command command(line, "resume", "Resume a run on `signet-coordinator serve`.");
  command.option("run", options->run, "N",
                 "Run number, as listed by `signet runs`; default: the latest run");
  options->overrides.add_rounds_to(command);
  options->asking.add_to(command, kRunOrderTimeout);
  command.examples({"sudo signet resume 2 --rounds 5000"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_resume, options->checked(errors)); });
}

}  // namespace signet
