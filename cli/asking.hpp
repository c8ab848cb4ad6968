#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/net/control_client.hpp"

namespace CLI {  // NOLINT: its own name
class App;
}

namespace signet {

/// Options that select a running coordinator and the format of its answer.
struct Asked {
  std::optional<std::string> state_file;    ///< state file of the run
  std::optional<std::string> control_path;  ///< the coordinator's socket; at most one of both
  bool json = false;
  Duration timeout = std::chrono::seconds(5);

  bool operator==(const Asked&) const = default;
};

/// Adds the options of Asked to a command. The timeout stays text until it is checked.
void add_asking_options(CLI::App& command, Asked& into, std::optional<std::string>& timeout);
/// Appends a line to `message` for each invalid option.
void check_asking_options(const std::optional<std::string>& timeout, Asked& into,
                          std::string& message);

/// Selects the only one of `found`, the control sockets of running coordinators. Fails with Missing
/// if there is none, and Malformed if there are several; the message contains a remedy.
Result<std::string> only_socket(const std::vector<std::string>& found);

/// The requested state file: the given one, that of the given control socket, or the only *.signet
/// in the working folder, or else in the service's. Ignores earlier runs, whose names have a date.
/// The last run of `serve` counts if it is newer than these files. "" if there is none. Fails with
/// Malformed if there are several.
Result<std::string> state_file_of(const Asked& asked);

/// The folder of the given state file or control socket, else the working folder if it has runs,
/// else the service's.
std::string folder_of_runs(const Asked& asked);

/// Fails with Missing if no coordinator runs, Malformed if the selection is ambiguous, or like
/// ControlClient::open().
Result<std::unique_ptr<ControlClient>> connect_to(const Asked& asked);
Result<std::string> ask(ControlClient& client, const std::string& question, Duration timeout);

/// Logs the reason and returns the exit code.
ExitCode asking_failed(const Error& error);
/// Writes the answer to the standard output. If that fails, logs the reason and returns Other.
ExitCode show_answer(const std::string& text);

}  // namespace signet
