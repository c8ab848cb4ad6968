#include "cli/serve_commands.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "cli/runs_tables.hpp"
#include "coordinator/control/orders.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/control/run_orders.hpp"
#include "coordinator/model/given_model.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/config/text.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace serve_commands_detail {

// Limits the search in a folder whose symbolic links form a circle.
constexpr int kFolderDepthMax = 16;

ExitCode failed(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

ExitCode not_done(const Error& error) {
  return failed(error.kind == ErrorKind::Denied        ? ExitCode::Refused
                : error.kind == ErrorKind::Unavailable ? ExitCode::Network
                                                       : ExitCode::Other,
                error);
}

struct Coordinator {
  ControlClient& client;
  Duration timeout;

  Status order(const RunOrder& order) const {
    const auto answer = ask(client, run_order_text(order), timeout);
    return answer ? read_done(*answer) : answer.error();
  }
  Result<std::uint64_t> number(const RunOrder& order) const {
    const auto answer = ask(client, run_order_text(order), timeout);
    return answer ? read_number(*answer) : answer.error();
  }
  Result<StatusAnswer> status() const {
    const auto answer = ask(client, status_question(), timeout);
    return answer ? read_status(*answer) : answer.error();
  }
  Result<std::vector<RunResult>> runs(const std::string& id) const {
    const auto answer = ask(client, runs_question(id), timeout);
    return answer ? read_runs(*answer) : answer.error();
  }
};

/// A file to send, and the name of its copy.
struct Upload {
  std::string path, name;
};

/// Checks the job, and finds the files that it names.
Result<RunRequest> request_of(const ServeCommand& command) {
  RunRequest request{{}, command.data, command.overrides};
  const ReadFile noting = [&request](const std::string& path) {
    auto content = read_file(path);
    if (content && std::ranges::count(request.files, path) == 0) request.files.push_back(path);
    return content;
  };
  const auto job = load_job(command.job_file, command.overrides, noting);
  if (!job) return job.error();
  if (!job->start.empty())
    if (const auto start = noting(start_path(*job, command.job_file)); !start)
      return Error{start.error().kind,
                   command.job_file + ": model.start: " + start.error().message};
  if (request.data && !request.data->empty()) {
    auto path = std::filesystem::absolute(*request.data).lexically_normal();
    request.data = path.has_filename() ? path : path.parent_path();
  }
  return request;
}

Status add_data(const Upload& data, int depth, std::vector<Upload>& uploads) {
  std::error_code ignored;  // Opening the file reports it.
  if (!std::filesystem::is_directory(data.path, ignored)) {
    if (const auto readable = read_file_start(data.path, 1); !readable) return readable.error();
    uploads.push_back(data);
    return {};
  }
  if (depth == kFolderDepthMax)
    return Error{ErrorKind::Malformed, data.path + ": has too many levels of folders"};
  const auto names = list_folder(data.path);
  if (!names) return names.error();
  for (std::string name : *names) {
    if (name.starts_with('.')) continue;
    if (name.ends_with('/')) name.pop_back();
    if (auto added = add_data({data.path + "/" + name, data.name + "/" + name}, depth + 1, uploads);
        !added)
      return added;
  }
  return {};
}

Status send_file(const Coordinator& coordinator, std::uint64_t upload, const Upload& file) {
  const auto opened = machine_files().open(file.path);
  if (!opened) return opened.error();
  UploadPart part{upload, file.name, 0};
  for (;;) {
    const auto piece = opened->next();
    if (!piece) return piece.error();
    if (piece->empty()) return part.offset == 0 ? coordinator.order(part) : Status();
    for (ByteView rest = *piece; !rest.empty(); rest = rest.subspan(part.content.size())) {
      part.content = to_text(rest.first(std::min(rest.size(), kUploadPartMax)));
      if (auto sent = coordinator.order(part); !sent) return sent;
      part.offset += part.content.size();
    }
  }
}

ExitCode show_number(const ServeCommand& command, std::uint64_t number, const char* verb) {
  return show_answer(
      command.asked.json
          ? fmt::format("{{\"id\": \"{}\"}}\n", number)
          : fmt::format("run {} is {}; `signet status` shows its progress\n", number, verb));
}

ExitCode start(const ServeCommand& command) {
  const auto request = request_of(command);
  if (!request) return failed(ExitCode::Configuration, request.error());
  std::vector<Upload> uploads;
  for (std::size_t i = 0; i < request->files.size(); ++i)
    uploads.push_back({request->files[i], request->copy_of_file(i)});
  if (const std::string data = request->data.value_or(""); !data.empty()) {
    if (auto found = add_data({data, request->copy_of_data()}, 0, uploads); !found)
      return failed(ExitCode::Data, {found.error().kind, "--data: " + found.error().message});
    if (uploads.size() == request->files.size())
      return failed(ExitCode::Data, {ErrorKind::Missing, "--data: " + data + " has no files"});
  }
  const auto client = connect_to(command.asked);
  if (!client) return asking_failed(client.error());
  const Coordinator coordinator{**client, command.asked.timeout};
  const auto upload = coordinator.number(BeginUpload{});
  if (!upload) return not_done(upload.error());
  for (const Upload& file : uploads)
    if (auto sent = send_file(coordinator, *upload, file); !sent) return not_done(sent.error());
  const auto number = coordinator.number(StartRun{*upload, *request});
  return number ? show_number(command, *number, "started") : not_done(number.error());
}

ExitCode stop_or_resume(const ServeCommand& command) {
  const auto client = connect_to(command.asked);
  if (!client) return asking_failed(client.error());
  const Coordinator coordinator{**client, command.asked.timeout};
  if (command.action == ServeCommand::Action::Resume) {
    const auto number = coordinator.number(ResumeRun{command.number, command.overrides.rounds});
    return number ? show_number(command, *number, "resumed") : not_done(number.error());
  }
  const auto status = coordinator.status();
  if (!status) return not_done(status.error());
  if (auto stopped = coordinator.order(StopRun{}); !stopped) return not_done(stopped.error());
  if (command.asked.json) return show_answer("{}\n");
  return show_answer(status->serving
                         ? "run " + status->id + " is stopped; `signet resume` continues it\n"
                         : "the run is stopped; the same `signet-coordinator run` continues it\n");
}

/// Without details. A coordinator that serves knows all runs, another one only its own.
Result<std::vector<RunResult>> all_runs(const Asked& asked, const Coordinator* coordinator) {
  std::vector<RunResult> open;
  if (coordinator != nullptr) {
    const auto status = coordinator->status();
    if (!status) return status.error();
    if (status->serving) return coordinator->runs("");
    // That of an earlier release has no id, and its run is listed as in use.
    auto own = status->id.empty() ? open : coordinator->runs(status->id);
    if (!own) return own.error();
    open = std::move(*own);
  }
  auto runs = open.empty()
                  ? list_runs(folder_of_runs(asked), WhichRuns::All)
                  : list_runs(folder_of(open.front().state_file), WhichRuns::All, open.front().id);
  if (runs) runs->insert(runs->end(), open.begin(), open.end());
  return runs;
}

ExitCode show_runs(const ServeCommand& command) {
  const auto client = connect_to(command.asked);
  if (!client && client.error().kind != ErrorKind::Missing) return asking_failed(client.error());
  std::optional<Coordinator> coordinator;
  if (client) coordinator.emplace(Coordinator{**client, command.asked.timeout});
  const auto all = all_runs(command.asked, coordinator ? &*coordinator : nullptr);
  if (!all) return not_done(all.error());
  if (command.ids.empty())
    return show_answer(command.asked.json ? runs_json(*all, false) : runs_table(*all));
  std::vector<RunResult> chosen;
  for (const std::string& id : command.ids) {
    const auto found = std::ranges::find(*all, id, &RunResult::id);
    if (found == all->end())
      return failed(ExitCode::Usage, {ErrorKind::Missing, "there is no run " + config::quoted(id) +
                                                              "; `signet runs` lists the runs"});
    if (found->state == "unreadable")
      return failed(ExitCode::State, {ErrorKind::Corrupt, found->ended});
    chosen.push_back(*found);
    if (!found->settings.empty() || !coordinator) continue;
    const auto detailed = coordinator->runs(id);
    if (!detailed) return not_done(detailed.error());
    if (!detailed->empty()) chosen.back() = detailed->front();
  }
  if (command.print_job) return show_answer(chosen.front().settings);
  return show_answer(command.asked.json ? runs_json(chosen, true) : comparison_table(chosen));
}

}  // namespace serve_commands_detail

ExitCode run_serve_command(const ServeCommand& command) {
  switch (command.action) {
    case ServeCommand::Action::Start: return serve_commands_detail::start(command);
    case ServeCommand::Action::List: return serve_commands_detail::show_runs(command);
    case ServeCommand::Action::Stop:
    case ServeCommand::Action::Resume: break;
  }
  return serve_commands_detail::stop_or_resume(command);
}

}  // namespace signet
