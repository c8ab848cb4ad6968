#include "coordinator/runs/saved_runs.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>

#include <sys/stat.h>
#include <unistd.h>

#include "coordinator/control/answer_saved.hpp"
#include "coordinator/control/migrations.hpp"
#include "coordinator/runs/find_model.hpp"
#include "coordinator/runs/run_folders.hpp"
#include "coordinator/runs/run_origin.hpp"
#include "coordinator/store/set_aside.hpp"
#include "coordinator/store/sqlite_store.hpp"
#include "core/base/error.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace saved_run_detail {

Result<std::shared_ptr<Store>> open_copy(const std::string& state_file) {
  std::string folder = (std::filesystem::temp_directory_path() / "signet-XXXXXX").string();
  if (::mkdtemp(folder.data()) == nullptr)
    return system_error(errno, folder, "a temporary folder cannot be created");
  const auto remove = [folder] {
    std::error_code ignored;  // It is a temporary folder.
    std::filesystem::remove_all(folder, ignored);
  };
  const std::string copy = folder + "/" + std::filesystem::path(state_file).filename().string();
  const Status copied = copy_state(state_file, copy);
  auto store = copied ? Store::open(copy, Durability::Snapshot)
                      : Result<std::unique_ptr<Store>>(copied.error());
  if (!store) {
    remove();
    return store.error();
  }
  return std::shared_ptr<Store>(store->release(), [remove](Store* opened) {
    std::default_delete<Store>()(opened);
    remove();
  });
}

RunResult unreadable(const std::string& id, const Error& error) {
  RunResult run{id};
  run.state = RunStatus::Unreadable;
  run.ended = error.message;
  return run;
}

Result<std::shared_ptr<Store>> open_file_or_copy(const std::string& state_file,
                                                 const SqliteOptions& options) {
  const Status writable = check_writable(state_file);
  if (!writable && writable.error().kind == ErrorKind::Denied) return open_copy(state_file);
  auto store = open_sqlite_store(state_file, Durability::Snapshot, options);
  if (!store) return store.error();
  return std::shared_ptr<Store>(*std::move(store));
}

}  // namespace saved_run_detail

Result<std::shared_ptr<Store>> open_saved_run(const std::string& state_file) {
  return saved_run_detail::open_file_or_copy(state_file, {});
}

Result<std::shared_ptr<Store>> open_unless_running(const std::string& state_file) {
  constexpr std::chrono::milliseconds kForAnotherReader{200};
  return saved_run_detail::open_file_or_copy(state_file, {.lock_wait = kForAnotherReader});
}

Result<SavedRun> read_saved_run(const std::string& state_file, LockedBy holder) {
  auto store =
      holder == LockedBy::Reader ? open_saved_run(state_file) : open_unless_running(state_file);
  if (!store && store.error().kind == ErrorKind::Unavailable)
    return error_in(
        {state_file}, ErrorKind::Unavailable, "is in use by a coordinator that does not answer",
        "wait if that coordinator is still starting, or specify its control socket with --control");
  if (!store) return store.error();
  auto status = answer_saved_status(**store);
  if (!status) return with_place({state_file}, status.error());
  auto agents = answer_saved_agents(**store);
  if (!agents) return agents.error();
  const auto header = (*store)->header();
  if (!header) return header.error();
  const auto results = saved_results(**store);
  if (!results) return results.error();
  status->id = id_of_run(state_file);
  for (std::string* path : {&status->model, &status->best_model, &status->offered_model})
    *path = find_model(state_file, *path, status->run);
  status->judged = own_standing(*status);
  RunResult result = with_figures({status->id}, *status, *agents);
  result.continued = status->continued = continued_run(folder_of(state_file), (*header)->job_text);
  result.time = results->time > 0 ? results->time : last_change(state_file);
  result.state_file = std::filesystem::absolute(state_file).lexically_normal();
  result.settings = (*header)->job_text;
  const auto joined = (*store)->agents();
  if (!joined) return joined.error();
  SavedRun run{std::move(*status), std::move(*agents), std::move(result)};
  const auto packed = (*store)->blob(Blob::Quality);
  auto quality = packed ? unpack_quality(*packed) : packed.error();
  if (!quality) return quality.error();
  run.last = std::move(quality->last);
  run.best = std::move(quality->best);
  migrate_recalls(run.result.classes, run.last);
  // Private boards send no numbers of samples.
  for (const StoredAgent& agent : *joined)
    if (agent.samples > 0 || run.status.privacy_epsilon) run.participants.insert(agent.name);
  return run;
}

Status save_traffic(const std::string& state_file, const BoardTraffic& traffic) {
  if (!exists(state_file)) return {};  // Opening would create the file of a deleted run.
  const auto store = open_saved_run(state_file);
  auto results = store ? saved_results(**store) : store.error();
  if (!results) return results.error();
  results->status.traffic = traffic;
  return (*store)->save_blob(Blob::Results, pack_results(*results));
}

std::int64_t last_change(const std::string& path) {
  struct stat about = {};
  return ::stat(path.c_str(), &about) == 0 ? about.st_mtime : 0;
}

std::string id_of_run(const std::string& state_file) {
  const auto path = std::filesystem::absolute(state_file).lexically_normal();
  if (RunFolders::is_run_folder(path.parent_path())) return path.parent_path().filename();
  return path.extension() == ".signet" ? path.stem() : path.filename();
}

Result<std::vector<RunResult>> list_runs(const std::string& folder, WhichRuns which,
                                         const std::string& except) {
  const auto names = names_in(folder, ".signet");
  if (!names) return names.error();
  std::vector<RunResult> runs;
  const auto add = [&runs](const std::string& id, Result<SavedRun> run) {
    if (run) return runs.push_back(std::move(run->result));
    runs.push_back(saved_run_detail::unreadable(id, run.error()));
  };
  for (const std::string& name : *names) {
    const std::string path = folder + "/" + name, id = id_of_run(path);
    if (id == except || (which == WhichRuns::SetAside && !is_dated_name(name))) continue;
    add(id, read_saved_run(path, is_dated_name(name) ? LockedBy::Reader : LockedBy::Coordinator));
    if (runs.back().time == 0) runs.back().time = last_change(path);
  }
  std::ranges::stable_sort(runs, {}, &RunResult::time);
  if (which == WhichRuns::SetAside) return runs;
  const RunFolders folders(folder);
  const auto numbers = folders.numbers();
  if (!numbers) return numbers.error();
  for (const std::uint64_t number : *numbers)
    if (const std::string id = std::to_string(number); id != except) add(id, folders.read(number));
  return runs;
}

}  // namespace signet
