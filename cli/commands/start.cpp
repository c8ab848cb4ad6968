#include <algorithm>
#include <filesystem>
#include <span>
#include <thread>
#include <utility>

#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "cli/run_waiting.hpp"
#include "coordinator/control/model_answers.hpp"
#include "coordinator/control/protocol.hpp"
#include "coordinator/model/given_model.hpp"
#include "core/base/error.hpp"
#include "core/base/random.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

namespace {

struct StartCommand {
  std::string job_file;
  std::optional<std::string> data;  ///< see RunRequest::data
  JobOverrides overrides;
  bool wait = false, fresh = false;
  Asked asked;
  std::optional<std::int64_t> overdue_after_s;
};

// Limits the search in a folder whose symbolic links form a circle.
constexpr int kFolderDepthMax = 16;
constexpr std::uint64_t kRetryFirstMs = 100, kRetryLongestMs = 5000;
constexpr Duration kRestartWait = std::chrono::minutes(1);

/// A file to send, and the name of its copy.
struct Upload {
  std::string path, name;
};

/// Checks the job, and finds the files that it names.
Result<RunRequest> request_of(const StartCommand& command, std::string& job_name) {
  RunRequest request{{}, command.data, command.overrides, command.fresh};
  const ReadFile noting = [&request](const std::string& path) {
    auto content = read_file(path);
    if (content && std::ranges::count(request.files, path) == 0) request.files.push_back(path);
    return content;
  };
  const auto job = load_job(command.job_file, command.overrides, noting);
  if (!job) return job.error();
  job_name = job->name;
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

/// Sends the orders of one attempt to start a run.
class Starter {
 public:
  explicit Starter(CoordinatorLink coordinator) : coordinator_(std::move(coordinator)) {}

  /// Returns the number of the run.
  Result<std::uint64_t> start(const BeginUpload& begin, StartRun run,
                              std::span<const Upload> uploads) {
    const auto upload = order(begin, read_number);
    if (!upload) return upload.error();
    for (const Upload& file : uploads)
      if (auto sent = send_file(*upload, file); !sent) return sent.error();
    run.upload = *upload;
    auto number = order(run, read_number);
    if (number && run.overdue_after_s > 0 && ignores_ages())
      log_warning("the coordinator is too old for --overdue-after; upgrade signet-coordinator");
    return number;
  }
  /// True if start() has failed because of another run or upload.
  bool was_busy() const { return busy_; }

 private:
  bool ignores_ages() const {
    const auto status = coordinator_.ask(status_question(), read_status);
    return status && std::ranges::none_of(status->jobs, [](const JobHealth& job) {
             return job.overdue_after_s > 0;
           });
  }

  template <typename Read>
  auto order(const RunOrder& order, Read read) -> decltype(read(std::string())) {
    const auto answer = coordinator_.ask(run_order_text(order));
    if (!answer) return answer.error();
    busy_ = is_busy_answer(*answer);
    return read(*answer);
  }

  Status send_file(std::uint64_t upload, const Upload& file) {
    const auto opened = machine_files().open(file.path);
    if (!opened) return opened.error();
    UploadPart part{upload, file.name, 0};
    for (;;) {
      const auto piece = opened->next();
      if (!piece) return piece.error();
      if (piece->empty()) return part.offset == 0 ? order(part, read_done) : Status();
      for (ByteView rest = *piece; !rest.empty(); rest = rest.subspan(part.content.size())) {
        part.content = to_text(rest.first(std::min(rest.size(), kUploadPartMax)));
        if (auto sent = order(part, read_done); !sent) return sent;
        part.offset += part.content.size();
      }
    }
  }

  CoordinatorLink coordinator_;
  bool busy_ = false;
};

/// A coordinator that does not know offers does not say whether a run is good.
bool is_too_old(const CoordinatorLink& coordinator) {
  const auto answer = coordinator.ask(models_question(""), read_models);
  return !answer && answer.error().kind == ErrorKind::Denied;
}

/// Repeats the start while the coordinator is busy, also if it is restarted meanwhile. The waits
/// are random and grow, so that two commands do not interrupt each other's uploads for ever.
ExitCode start_and_wait(const Asked& asked, const std::string& job, const StartRun& run,
                        std::span<const Upload> uploads) {
  Rng random(static_cast<std::uint64_t>(steady_now().time_since_epoch().count()));
  std::optional<Instant> busy_at;
  for (std::uint64_t wait_ms = kRetryFirstMs;;
       wait_ms = std::min(wait_ms + wait_ms / 4, kRetryLongestMs)) {
    const bool may_restart = busy_at && steady_now() - *busy_at < kRestartWait;
    const auto coordinator = connect_to(asked);
    if (!coordinator && !may_restart) return asking_failed(coordinator.error());
    if (coordinator) {
      if (!busy_at && is_too_old(*coordinator))
        return failed_with(ExitCode::Refused,
                           {ErrorKind::Denied,
                            "the coordinator is too old for --wait; upgrade signet-coordinator"});
      Starter starter(*coordinator);
      const auto number = starter.start({job}, run, uploads);
      if (number) {
        log_info("run {} has started; waiting for it to end", *number);
        return wait_for_run(asked, *number);
      }
      if (!starter.was_busy()) return not_done(number.error());
      if (!std::exchange(busy_at, steady_now())) log_info("waiting for another run to end");
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(wait_ms + random.below(wait_ms)));
  }
}

ExitCode run_start(const StartCommand& command) {
  std::string job;
  const auto request = request_of(command, job);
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
  const StartRun run{.request = *request, .overdue_after_s = command.overdue_after_s};
  if (command.wait) return start_and_wait(command.asked, job, run, uploads);
  const auto coordinator = connect_to(command.asked);
  if (!coordinator) return asking_failed(coordinator.error());
  const auto number = Starter(*coordinator).start({}, run, uploads);
  return number ? show_run_number(*number, "started", command.asked.json)
                : not_done(number.error());
}

struct StartOptions {
  StartCommand command;
  OverrideOptions overrides;
  AskingOptions asking;
  std::optional<std::string> overdue_after;

  StartCommand checked(std::string& errors) {
    command.asked = asking.checked(errors);
    command.overrides = overrides.checked(errors);
    if (overdue_after == "0")
      command.overdue_after_s = 0;
    else if (overdue_after)
      command.overdue_after_s = parse_age("--overdue-after", *overdue_after, errors);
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
  command.flag(
      "--wait", options->command.wait,
      "Wait for any active run to end, then start the new run and wait for it; exit with an "
      "error if it does not finish, and with 12 if its model is not clearly better than the "
      "trivial answer, is declined by the boards, or is withheld (a board took no part, a class "
      "was lost, the loss has risen, "
      "or a backup was restored)");
  command.flag("--fresh", options->command.fresh,
               "Train a new model, even if the job would continue its last one");
  command.option("--overdue-after", options->overdue_after, "AGE",
                 "The job needs attention if no run begins for this long, such as 8d, or never "
                 "with 0; default: the job's saved age");
  options->overrides.add_to(command);
  options->asking.add_to(command, kRunOrderTimeout);
  command.examples({"sudo signet start job.toml --agents 3", "sudo signet start job.toml --wait"});
  command.on_parsed(
      [options](std::string& errors) { return Call(run_start, options->checked(errors)); });
}

}  // namespace signet
