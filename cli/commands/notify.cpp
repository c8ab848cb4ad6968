#include <thread>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/control/alarm_protocol.hpp"
#include "core/base/error.hpp"

namespace signet {
namespace {

/// The coordinator ends a program that takes over a minute, so the wait has an end.
ExitCode run_notify(const Asked& asked) {
  const auto coordinator = connect_to(asked);
  if (!coordinator) return asking_failed(coordinator.error());
  for (NotifyQuestion question{true};; question.sends_trial = false) {
    const auto state = coordinator->ask(alarm_request_text(question), read_notify_answer);
    if (!state) return not_done(state.error());
    if (!state->problem.empty())
      return failed_with(ExitCode::Other,
                         make_error(ErrorKind::Unavailable,
                                    "the trial message was not delivered: " + state->problem,
                                    "check the key `notify`; the coordinator keeps trying"));
    if (!state->is_waiting)
      return show_answer(asked.json ? "{}\n" : "the program has taken the trial message\n");
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
}

}  // namespace

void add_notify_command(CommandLine& line) {
  const auto options = std::make_shared<AskingOptions>();
  Command command(line, "notify", "Send a trial message through the coordinator's key `notify`.");
  options->add_to(command);
  command.examples({"sudo signet notify"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_notify, options->checked(errors)); });
}

}  // namespace signet
