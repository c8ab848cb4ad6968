#include <algorithm>
#include <filesystem>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/model/given_model.hpp"
#include "core/base/error.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

struct StartCommand {
  std::string job_file;
  std::optional<std::string> data;  ///< see RunRequest::data
  JobOverrides overrides;
  Asked asked;
};

// Limits the search in a folder whose symbolic links form a circle.
constexpr int kFolderDepthMax = 16;

/// A file to send, and the name of its copy.
struct Upload {
  std::string path, name;
};

/// Checks the job, and finds the files that it names.
Result<RunRequest> request_of(const StartCommand& command) {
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
      return with_prefix(command.job_file + ": model.start: ", start.error());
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

Status send_file(const CoordinatorLink& coordinator, std::uint64_t upload, const Upload& file) {
  const auto opened = machine_files().open(file.path);
  if (!opened) return opened.error();
  UploadPart part{upload, file.name, 0};
  for (;;) {
    const auto piece = opened->next();
    if (!piece) return piece.error();
    if (piece->empty())
      return part.offset == 0 ? coordinator.ask(run_order_text(part), read_done) : Status();
    for (ByteView rest = *piece; !rest.empty(); rest = rest.subspan(part.content.size())) {
      part.content = to_text(rest.first(std::min(rest.size(), kUploadPartMax)));
      if (auto sent = coordinator.ask(run_order_text(part), read_done); !sent) return sent;
      part.offset += part.content.size();
    }
  }
}

ExitCode run_start(const StartCommand& command) {
  const auto request = request_of(command);
  if (!request) return failed_with(ExitCode::Configuration, request.error());
  std::vector<Upload> uploads;
  for (std::size_t i = 0; i < request->files.size(); ++i)
    uploads.push_back({request->files[i], request->copy_of_file(i)});
  if (const std::string data = request->data.value_or(""); !data.empty()) {
    if (auto found = add_data({data, request->copy_of_data()}, 0, uploads); !found)
      return failed_with(ExitCode::Data, with_prefix("--data: ", found.error()));
    if (uploads.size() == request->files.size())
      return failed_with(ExitCode::Data, {ErrorKind::Missing, "--data: " + data + " has no files"});
  }
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto upload = coordinator->ask(run_order_text(BeginUpload{}), read_number);
  if (!upload) return not_done(upload.error());
  for (const Upload& file : uploads)
    if (auto sent = send_file(*coordinator, *upload, file); !sent) return not_done(sent.error());
  return give_run_order(*coordinator, StartRun{*upload, *request}, "started", command.asked.json);
}

struct StartOptions {
  StartCommand command;
  OverrideOptions overrides;
  AskingOptions asking;

  StartCommand checked(std::string& errors) {
    command.asked = asking.checked(errors);
    command.overrides = overrides.checked(errors);
    return command;
  }
};

}  // namespace

void add_start_command(CommandLine& line) {
  const auto options = std::make_shared<StartOptions>();
  Command command(line, "start", "Start a run on `signet-coordinator serve`.");
  command.required("job", options->command.job_file, "JOB", "Job file");
  command.option(
      "--data", options->command.data, "PATH",
      "File or folder of the test data, or \"\" for none; default: the coordinator's setting");
  options->overrides.add_to(command);
  options->asking.add_to(command, kRunOrderTimeout);
  command.examples({"sudo signet start job.toml --agents 3"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_start, options->checked(errors)); });
}

}  // namespace signet
