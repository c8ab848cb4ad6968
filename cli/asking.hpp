#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/outcome.hpp"
#include "cli/text_table.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/control_client.hpp"

namespace signet {

inline constexpr std::chrono::seconds kAnswerTimeout{5};

/// Options that select a running coordinator and the format of its answer.
struct Asked {
  std::optional<std::string> state_file;    ///< state file of the run
  std::optional<std::string> control_path;  ///< the coordinator's socket; at most one of both
  bool json = false;
  Duration timeout = kAnswerTimeout;
  bool full = false;  ///< a terminal gets the whole table too

  /// For the standard output.
  TextLayout layout() const;
  bool operator==(const Asked&) const = default;
};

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

/// A connection to the control socket of a running coordinator.
struct CoordinatorLink {
  std::shared_ptr<ControlClient> client;
  Duration timeout;

  /// The text of the answer. Fails like ControlClient::ask().
  Result<std::string> ask(const std::string& question) const;
  /// The answer, as `read` parses it.
  template <typename Read>
  auto ask(const std::string& question, Read read) const -> decltype(read(question)) {
    const auto answer = ask(question);
    if (!answer) return answer.error();
    return read(*answer);
  }
};

/// Fails with Missing if no coordinator runs, Malformed if the selection is ambiguous, or like
/// ControlClient::open().
Result<CoordinatorLink> connect_to(const Asked& asked);

// These functions log the error and return the exit code.
/// No coordinator was reached: Usage if the selection is ambiguous, else Network.
ExitCode asking_failed(const Error& error);
/// A question failed: Network if there is no answer, else Other.
ExitCode answer_failed(const Error& error);

}  // namespace signet
