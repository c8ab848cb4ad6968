#include "cli/watch.hpp"

#include <cstdio>
#include <iterator>
#include <memory>
#include <utility>

#include "cli/watch_tables.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

Result<std::string> ask_status(ControlClient& client, const WatchCommand& command) {
  const auto answer = ask(client, status_question(), command.timeout);
  if (!answer) return answer.error();
  const auto status = read_status(*answer);
  if (!status) return status.error();
  return command.json ? status_json(*status) : status_table(*status);
}

Result<std::string> ask_agents(ControlClient& client, const WatchCommand& command) {
  std::vector<AgentAnswer> agents;
  for (bool more = true; more;) {
    const std::string after = agents.empty() ? "" : agents.back().name;
    const auto answer = ask(client, agents_question(after), command.timeout);
    if (!answer) return answer.error();
    auto read = read_agents(*answer);
    if (!read) return read.error();
    std::move(read->agents.begin(), read->agents.end(), std::back_inserter(agents));
    more = read->more;
  }
  if (command.json) return agents_json(agents);
  const auto answer = ask(client, status_question(), command.timeout);
  const auto status = answer ? read_status(*answer) : answer.error();
  if (!status) return status.error();
  return is_open_state(status->state) ? agents_table(agents) : saved_agents_table(agents);
}

/// True if no coordinator may be running, so that the state file is up to date.
bool nobody_runs(const Error& error) {
  return error.kind == ErrorKind::Missing;
}

ExitCode fail_with(const Error& error) {
  log_error_lines(error.message);
  return error.kind == ErrorKind::Unavailable ? ExitCode::Network : ExitCode::Other;
}

ExitCode exit_code_of(const StatusAnswer& saved) {
  if (saved.state == "done") return ExitCode::RunDone;
  if (saved.state == "failed") return ExitCode::TrainingFailed;
  return saved.state == "stopped" ? ExitCode::RunStopped : ExitCode::RunKilled;
}

ExitCode show_saved(const WatchCommand& command, const std::string& state_file) {
  const auto run = read_saved_run(state_file);
  if (!run) return fail_with(run.error());
  const bool status = command.ask == WatchCommand::Ask::Run;
  const std::string text =
      command.json ? (status ? status_json(run->status, AnswerOf::StateFile)
                             : agents_json(run->agents, AnswerOf::StateFile))
                   : (status ? status_table(run->status) : saved_agents_table(run->agents));
  const ExitCode shown = show_answer(text);
  return shown == ExitCode::Done ? exit_code_of(run->status) : shown;
}

}  // namespace

ExitCode run_watch(const WatchCommand& command) {
  const auto client = connect_to(command);
  if (!client && nobody_runs(client.error())) {
    const auto state_file = state_file_of(command);
    if (!state_file) return asking_failed(state_file.error());
    if (!state_file->empty()) return show_saved(command, *state_file);
  }
  if (!client) return asking_failed(client.error());
  const auto text = command.ask == WatchCommand::Ask::Run ? ask_status(**client, command)
                                                          : ask_agents(**client, command);
  return text ? show_answer(*text) : fail_with(text.error());
}

}  // namespace signet
