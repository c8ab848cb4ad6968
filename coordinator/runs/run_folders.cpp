#include "coordinator/runs/run_folders.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <sstream>
#include <system_error>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace run_folders_detail {

constexpr const char* kRequest = "/request.json";
constexpr const char* kLast = "/last";
constexpr const char* kFailure = "/failure.txt";
constexpr const char* kNoFaults = "/no_faults.txt";
constexpr const char* kWithheld = "/withheld.txt";

/// 0 unless `text` is a number as std::to_string() writes it.
std::uint64_t number_in(std::string_view text) {
  const std::uint64_t number = from_text<std::uint64_t>(text).value_or(0);
  return std::to_string(number) == text ? number : 0;
}

/// The numbers above 0 in the lines of a file; none if there is no such file.
Result<std::vector<std::uint64_t>> read_number_file(const std::string& path) {
  std::vector<std::uint64_t> numbers;
  if (!exists(path)) return numbers;
  const auto bytes = read_file(path);
  if (!bytes) return bytes.error();
  std::istringstream lines(to_text(*bytes));
  for (std::string word; lines >> word;)
    if (number_in(word) != 0) numbers.push_back(number_in(word));
  return numbers;
}

Status write_number_file(const std::string& path, const std::vector<std::uint64_t>& numbers) {
  std::string text = numbers.empty() ? "0\n" : "";
  for (const std::uint64_t number : numbers) text += std::to_string(number) + "\n";
  return write_file_atomically(path, view_bytes(text));
}

Status remove_folder(const std::string& path) {
  std::error_code failed;
  std::filesystem::remove_all(path, failed);
  return failed ? system_error(failed.value(), path, "cannot be deleted") : Status();
}

Status synchronise_files(const std::string& folder) {
  const auto names = list_folder(folder);
  if (!names) return names.error();
  for (const std::string& name : *names) {
    const std::string path = folder + "/" + name;
    if (name.ends_with('/')) {
      if (auto done = synchronise_files(path); !done) return done;
      continue;
    }
    auto file = PlainFile::open(path);
    if (!file) return file.error();
    if (auto done = file->synchronise(); !done) return done;
  }
  return {};
}

}  // namespace run_folders_detail

RunFolders::RunFolders(const std::string& folder)
    : root_((std::filesystem::absolute(folder) / "runs").lexically_normal()) {}

bool RunFolders::is_run_folder(const std::string& path) {
  return run_folders_detail::number_in(std::filesystem::path(path).filename().string()) != 0 &&
         exists(path + run_folders_detail::kRequest);
}

std::uint64_t RunFolders::number_of(const RunResult& run) const {
  const std::string path = root_ + "/" + run.id;
  const bool here = run.state_file.empty() || folder_of(run.state_file) == path;
  return here && is_run_folder(path) ? run_folders_detail::number_in(run.id) : 0;
}

Result<std::vector<std::uint64_t>> RunFolders::numbers() const {
  std::vector<std::uint64_t> numbers;
  const auto names = names_in(root_, "");
  if (!names && names.error().kind == ErrorKind::Missing) return numbers;
  if (!names) return names.error();
  for (const std::string& name : *names)
    if (is_run_folder(root_ + "/" + name)) numbers.push_back(run_folders_detail::number_in(name));
  std::ranges::sort(numbers);
  return numbers;
}

Result<std::uint64_t> RunFolders::highest_number() const {
  const auto present = numbers();
  if (!present) return present.error();
  const auto last = run_folders_detail::read_number_file(root_ + run_folders_detail::kLast);
  if (!last) return last.error();
  return std::max(last->empty() ? 0 : last->front(), present->empty() ? 0 : present->back());
}

Status RunFolders::reserve_numbers() const {
  const auto highest = highest_number();
  if (!highest) return highest.error();
  if (*highest == 0) return {};
  return run_folders_detail::write_number_file(root_ + run_folders_detail::kLast, {*highest});
}

Status RunFolders::clear_incoming() const {
  return run_folders_detail::remove_folder(incoming());
}

Status RunFolders::receive(const UploadPart& part) const {
  const std::string path = incoming() + "/" + part.name;
  std::error_code failed;
  std::filesystem::create_directories(folder_of(path), failed);
  if (failed) return system_error(failed.value(), folder_of(path), "cannot be created");
  auto file = PlainFile::open(path);
  if (!file) return file.error();
  const auto size = file->size();
  if (!size) return size.error();
  if (*size != part.offset)
    return Error{ErrorKind::Malformed, part.name + ": the parts of the file arrived out of order"};
  return file->write_at(part.offset, std::array{view_bytes(part.content)});
}

Result<std::uint64_t> RunFolders::accept(const RunRequest& request) const {
  const auto highest = highest_number();
  if (!highest) return highest.error();
  std::uint64_t number = *highest + 1;
  while (exists(folder(number))) ++number;
  if (auto done = run_folders_detail::synchronise_files(incoming()); !done) return done.error();
  const std::string text = request_text(request);
  if (auto done =
          write_file_atomically(incoming() + run_folders_detail::kRequest, view_bytes(text));
      !done)
    return done.error();
  if (auto done = rename_file(incoming(), folder(number)); !done) return done.error();
  return number;
}

Status RunFolders::remove(std::uint64_t number) const {
  // A crash must not leave half a run.
  const std::string deleted = root_ + "/deleted";
  Status done = run_folders_detail::remove_folder(deleted);
  if (done && exists(folder(number))) done = rename_file(folder(number), deleted);
  return done ? run_folders_detail::remove_folder(deleted) : done;
}

Result<RunRequest> RunFolders::request(std::uint64_t number) const {
  const std::string path = folder(number) + run_folders_detail::kRequest;
  if (!exists(path))
    return Error{ErrorKind::Missing,
                 "there is no run " + std::to_string(number) + "; `signet runs` lists the runs"};
  const auto text = read_file(path);
  if (!text) return text.error();
  auto request = read_request(to_text(*text));
  if (!request) return with_prefix(path + ": ", request.error());
  return request;
}

Status RunFolders::save_request(std::uint64_t number, const RunRequest& request) const {
  const std::string text = request_text(request);
  return write_file_atomically(folder(number) + run_folders_detail::kRequest, view_bytes(text));
}

Status RunFolders::save_failure(std::uint64_t number, const std::string& why) const {
  const std::string path = folder(number) + run_folders_detail::kFailure;
  return why.empty() ? remove_file(path) : write_file_atomically(path, view_bytes(why));
}

Status RunFolders::save_no_faults(std::uint64_t number, const std::string& why) const {
  const std::string path = folder(number) + run_folders_detail::kNoFaults;
  return why.empty() ? remove_file(path) : write_file_atomically(path, view_bytes(why));
}

std::string RunFolders::why_not_offered(std::uint64_t number) const {
  // Releases up to 0.12 wrote this file.
  if (const std::string path = folder(number) + run_folders_detail::kWithheld; exists(path)) {
    const auto why = read_file(path);
    return why ? to_text(*why) : why.error().message;
  }
  if (exists(offered_file(number))) return "";
  const auto all = numbers();
  const bool follows_an_offer = all && std::ranges::any_of(*all, [&](std::uint64_t other) {
                                  return other < number && exists(offered_file(other));
                                });
  return follows_an_offer ? "the coordinator has no record of an offer of its model" : "";
}

Result<std::vector<std::uint64_t>> RunFolders::unfinished() const {
  return run_folders_detail::read_number_file(root_ + "/active");
}

Status RunFolders::set_unfinished(const std::vector<std::uint64_t>& numbers) const {
  const std::string path = root_ + "/active";
  const Status saved = run_folders_detail::write_number_file(path, numbers);
  // A run can also be stopped on a full disk.
  return !saved && numbers.empty() ? remove_file(path) : saved;
}

std::string RunFolders::state_file(std::uint64_t number) const {
  const auto names = names_in(folder(number), ".signet");
  return names && !names->empty() ? folder(number) + "/" + names->front() : "";
}

Result<SavedRun> RunFolders::read(std::uint64_t number) const {
  if (const std::string state = state_file(number); !state.empty())
    return read_saved_run(state, LockedBy::Reader);
  const auto asked = request(number);
  if (!asked) return asked.error();
  const auto job =
      load_stored_job(asked->files.front(), asked->overrides, read_copies(folder(number), *asked));
  if (!job) return job.error();
  const auto failure = read_file(folder(number) + run_folders_detail::kFailure);
  SavedRun run;
  run.status.id = std::to_string(number);
  run.status.job = job->name;
  run.status.rounds = job->stop.rounds;
  run.status.agents_wanted = job->round.agents;
  run.status.state = failure ? RunStatus::Failed : RunStatus::Stopped;
  run.status.ended = failure ? to_text(*failure) : "stopped";
  const auto no_faults = read_file(folder(number) + run_folders_detail::kNoFaults);
  if (no_faults && !failure) {
    run.status.state = RunStatus::Done;
    run.status.ended = to_text(*no_faults);
  }
  run.result = with_figures({run.status.id}, run.status, {});
  run.result.awaits_faults = no_faults && !failure;
  if (run.result.awaits_faults) run.result.judged.standing = Standing::NothingToLearn;
  run.status.judged = run.result.judged;
  run.result.failed_without_faults = no_faults && failure;
  run.result.time = last_change(folder(number));
  run.result.settings = canonical_text(*job);
  return run;
}

ReadFile read_copies(std::string folder, RunRequest request) {
  return [folder = std::move(folder),
          request = std::move(request)](const std::string& path) -> Result<Bytes> {
    const auto found = std::ranges::find(request.files, path);
    if (found == request.files.end())
      return Error{ErrorKind::Missing, path +
                                           ": the file was not sent with the job; use the same "
                                           "release for the signet command and the coordinator"};
    const auto index = static_cast<std::size_t>(found - request.files.begin());
    return read_file(folder + "/" + request.copy_of_file(index));
  };
}

}  // namespace signet
