#include "cli/saved_run.hpp"

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <system_error>
#include <utility>

#include "coordinator/control/answer_saved.hpp"
#include "coordinator/store/set_aside.hpp"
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

}  // namespace saved_run_detail

Result<std::shared_ptr<Store>> open_saved_run(const std::string& state_file) {
  const Status writable = check_writable(state_file);
  if (!writable && writable.error().kind == ErrorKind::Denied)
    return saved_run_detail::open_copy(state_file);
  auto store = Store::open(state_file, Durability::Snapshot);
  if (!store) return store.error();
  return std::shared_ptr<Store>(*std::move(store));
}

Result<SavedRun> read_saved_run(const std::string& state_file) {
  auto store = open_saved_run(state_file);
  if (!store && store.error().kind == ErrorKind::Unavailable)
    return Error{
        ErrorKind::Unavailable,
        state_file +
            ": a coordinator has it and does not answer there; it begins, and answers soon, "
            "or its control socket is another: name that with --control"};
  if (!store) return store.error();
  auto status = answer_saved_status(**store);
  if (!status) return Error{status.error().kind, state_file + ": " + status.error().message};
  auto agents = answer_saved_agents(**store);
  if (!agents) return agents.error();
  if (!exists(status->model)) status->model.clear();
  return SavedRun{std::move(*status), std::move(*agents)};
}

ExitCode exit_code_of(const StatusAnswer& saved) {
  if (saved.state == "done") return ExitCode::RunDone;
  if (saved.state == "failed") return ExitCode::TrainingFailed;
  return saved.state == "stopped" ? ExitCode::RunStopped : ExitCode::RunKilled;
}

}  // namespace signet
