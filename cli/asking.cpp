#include "cli/asking.hpp"

#include <algorithm>

#include "coordinator/config/config.hpp"
#include "coordinator/runs/run_folders.hpp"
#include "core/config/text.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/control_sockets.hpp"
#include "core/platform/terminal.hpp"

namespace signet {

namespace {

// State folder of the packaged service.
constexpr const char* kServiceFolder = "/var/lib/signet-coordinator";

constexpr std::string_view kStateSuffix = ".signet";

/// Files that end with `suffix` in the working folder, or else in the service's, as paths from the
/// working folder.
Result<std::vector<std::string>> paths_in(const std::string& folder, const std::string& suffix) {
  if (!is_visible(folder)) return std::vector<std::string>();
  auto found = names_in(folder, suffix);
  if (found && folder != ".")
    for (auto& name : *found) name.insert(0, folder + "/");
  return found;
}

Result<std::string> socket_of(const Asked& asked) {
  if (asked.control_path) return *asked.control_path;
  if (asked.state_file) return control_path_of(*asked.state_file);
  for (const std::string folder : {".", kServiceFolder}) {
    auto found = paths_in(folder, std::string(kStateSuffix) + std::string(kControlSuffix));
    if (!found) return found.error();
    // Ignores sockets of killed coordinators.
    const auto answered = answered_sockets(std::move(*found));
    if (!answered.empty()) return only_socket(answered);
  }
  return only_socket({});
}

/// The time of a run's last training. That of its file changes when the folder is copied.
std::int64_t trained_at(const std::string& state_file) {
  const auto run = read_saved_run(state_file);
  return run ? run->result.time : last_change(state_file);
}

/// The state file of the run that `serve` has trained last; "" if there is none.
std::string last_served(const std::string& folder) {
  const RunFolders folders(folder);
  const auto numbers = folders.numbers();
  std::string last;
  std::int64_t last_time = 0;
  for (const std::uint64_t number : numbers ? *numbers : std::vector<std::uint64_t>()) {
    std::string state = folders.state_file(number);
    if (const std::int64_t time = state.empty() ? -1 : trained_at(state); time >= last_time) {
      last = std::move(state);
      last_time = time;
    }
  }
  return last;
}

}  // namespace

TextLayout Asked::layout() const {
  if (full || !stdout_is_terminal()) return {};
  return {.width = terminal_columns()};
}

Result<std::string> only_socket(const std::vector<std::string>& found) {
  if (found.size() == 1) return found.front();
  if (found.empty())
    return Error{
        ErrorKind::Missing,
        "no coordinator found: there is no control socket (*.signet.control) in this folder or "
        "in " +
            std::string(kServiceFolder) +
            ". `signet-coordinator serve` in this folder would begin a new fleet, unless the "
            "folder has one. If you have a fleet or run elsewhere, go to its folder, or name its "
            "state file with --state FILE"};
  return Error{ErrorKind::Malformed,
               "found the control sockets of several coordinators; choose one with --control: " +
                   config::join(found)};
}

Result<std::string> state_file_of(const Asked& asked) {
  if (asked.state_file) return exists(*asked.state_file) ? *asked.state_file : std::string();
  if (asked.control_path) {
    const std::string& control = *asked.control_path;
    if (!control.ends_with(kControlSuffix)) return std::string();
    std::string state = control.substr(0, control.size() - kControlSuffix.size());
    return exists(state) ? state : std::string();
  }
  for (const std::string folder : {".", kServiceFolder}) {
    auto found = paths_in(folder, std::string(kStateSuffix));
    if (!found) return found.error();
    std::erase_if(*found, [](const std::string& path) { return is_dated_name(path); });
    const std::string served = last_served(folder);
    const auto is_older = [&](const std::string& path) {
      return trained_at(path) <= trained_at(served);
    };
    if (!served.empty() && std::ranges::all_of(*found, is_older)) return served;
    if (found->size() == 1) return found->front();
    if (!found->empty())
      return Error{ErrorKind::Malformed,
                   "no coordinator is running, and the folder has several saved runs; choose one "
                   "with --state: " +
                       config::join(*found)};
  }
  return std::string();
}

std::string folder_of_runs(const Asked& asked) {
  if (asked.state_file) return folder_of(*asked.state_file);
  if (asked.control_path) return folder_of(*asked.control_path);
  const auto files = names_in(".", kStateSuffix);
  const auto numbers = RunFolders(".").numbers();
  const bool here = (files && !files->empty()) || (numbers && !numbers->empty());
  return here || !exists(kServiceFolder) ? "." : kServiceFolder;
}

Result<CoordinatorLink> connect_to(const Asked& asked) {
  const auto path = socket_of(asked);
  if (!path) return path.error();
  auto client = ControlClient::open(*path);
  // An invalid path is an error of its own, not a question of which coordinator to ask.
  if (!client && client.error().kind == ErrorKind::Malformed)
    return Error{ErrorKind::Missing, client.error().message};
  if (!client) return client.error();
  return CoordinatorLink{std::move(*client), asked.timeout};
}

Result<std::string> CoordinatorLink::ask(const std::string& question) const {
  const auto answer = client->ask(view_bytes(question), timeout);
  if (!answer) return answer.error();
  return to_text(*answer);
}

ExitCode asking_failed(const Error& error) {
  return failed_with(error.kind == ErrorKind::Malformed ? ExitCode::Usage : ExitCode::Network,
                     error);
}

ExitCode answer_failed(const Error& error) {
  return failed_with(error.kind == ErrorKind::Unavailable ? ExitCode::Network : ExitCode::Other,
                     error);
}

}  // namespace signet
