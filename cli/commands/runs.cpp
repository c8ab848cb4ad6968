#include <algorithm>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "cli/runs_tables.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/runs/run_history.hpp"
#include "coordinator/runs/run_origin.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/base/text.hpp"
#include "core/config/command_line.hpp"
#include "core/config/text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

struct RunsCommand {
  std::vector<std::string> ids;  ///< empty: list all
  bool print_job = false;
  Asked asked;
};

/// Without details. A coordinator that serves knows all runs, another one only its own.
Result<std::vector<RunResult>> all_runs(const Asked& asked, const CoordinatorLink* coordinator) {
  std::vector<RunResult> open;
  if (coordinator != nullptr) {
    const auto status = coordinator->ask(status_question(), read_status);
    if (!status) return status.error();
    if (status->serving) return coordinator->ask(runs_question(""), read_runs);
    // That of an earlier release has no id, and its run is listed as in use.
    auto own = status->id.empty() ? open : coordinator->ask(runs_question(status->id), read_runs);
    if (!own) return own.error();
    open = std::move(*own);
  }
  const std::string folder =
      open.empty() ? folder_of_runs(asked) : folder_of(open.front().state_file);
  auto runs = list_runs(folder, WhichRuns::All, open.empty() ? "" : open.front().id);
  if (!runs) return runs;
  add_standings(folder, *runs);
  runs->insert(runs->end(), open.begin(), open.end());
  return runs;
}

/// The continued model lies in the run's folder, and not beside the printed job.
std::string usable_job(const RunResult& run) {
  std::string job = run.settings;
  const std::string copy = config::toml_text(kContinuedModel);
  if (const auto at = job.find(copy); at != std::string::npos && !run.continued.empty())
    job.replace(at, copy.size(),
                config::toml_text(folder_of(run.state_file) + "/" + kContinuedModel));
  return job;
}

ExitCode run_runs(const RunsCommand& command) {
  const auto coordinator = connect_to(command.asked);
  if (!coordinator && coordinator.error().kind != ErrorKind::Missing)
    return asking_failed(coordinator.error());
  const auto all = all_runs(command.asked, coordinator ? &*coordinator : nullptr);
  if (!all) return not_done(all.error());
  if (command.ids.empty())
    return show_answer(command.asked.json ? runs_json(*all, false)
                                          : runs_table(*all, command.asked.layout()));
  std::vector<RunResult> chosen;
  for (const std::string& id : command.ids) {
    const auto found = std::ranges::find(*all, id, &RunResult::id);
    if (found == all->end())
      return failed_with(ExitCode::Usage,
                         {ErrorKind::Missing,
                          "there is no run " + quoted_text(id) + "; `signet runs` lists the runs"});
    if (found->state == RunStatus::Unreadable)
      return failed_with(ExitCode::State, {ErrorKind::Corrupt, found->ended});
    chosen.push_back(*found);
    if (!found->settings.empty() || !coordinator) continue;
    const auto detailed = coordinator->ask(runs_question(id), read_runs);
    if (!detailed) return not_done(detailed.error());
    if (!detailed->empty()) chosen.back() = detailed->front();
  }
  if (command.print_job) return show_answer(usable_job(chosen.front()));
  return show_answer(command.asked.json ? runs_json(chosen, true)
                                        : comparison_table(chosen, command.asked.layout()));
}

struct RunsOptions {
  RunsCommand command;
  AskingOptions asking;

  RunsCommand checked(std::string& errors) {
    command.asked = asking.checked(errors);
    if (command.print_job && (command.ids.size() != 1 || command.asked.json))
      append_line(errors, "--job: needs exactly one run and cannot be combined with --json");
    return command;
  }
};

}  // namespace

void add_runs_command(CommandLine& line) {
  const auto options = std::make_shared<RunsOptions>();
  Command command(line, "runs", "List all runs, or compare some of them.");
  command.list("runs", options->command.ids, "RUN", "Runs to show side by side");
  command.flag("--job", options->command.print_job, "Print the complete job of one run");
  options->asking.add_with_table_to(command);
  command.examples({"sudo signet runs", "sudo signet runs 1 2"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_runs, options->checked(errors)); });
}

}  // namespace signet
