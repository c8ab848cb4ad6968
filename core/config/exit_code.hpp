#pragma once

#include <span>
#include <string>

namespace signet {

/// Exit codes of all programs. Scripts and service units depend on these numbers.
enum class ExitCode : int {
  Done = 0,
  Other = 1,
  Usage = 2,
  Configuration = 3,
  Data = 4,
  State = 5,
  Network = 6,
  Refused = 7,
  TrainingFailed = 8,
  // Codes of `signet status` and `signet agents` if no coordinator runs: the state of the saved
  // run.
  RunDone = 9,
  RunStopped = 10,
  RunKilled = 11,
  RunUseless = 12,  ///< of `signet start --wait`
};

struct ExitCodeRow {
  ExitCode code;
  const char* name;     ///< short name for logs: "usage"
  const char* meaning;  ///< description for the documentation
};

/// All codes in numerical order.
std::span<const ExitCodeRow> exit_codes();

/// Name of a code as in logs, for example "usage".
const char* to_string(ExitCode code);

/// The codes as a Markdown table for docs/configuration.md.
std::string exit_code_markdown();

/// The program ends without starting its work, because of its command line.
struct ExitNow {
  ExitCode code = ExitCode::Done;
  std::string text;  ///< ends with a line break; goes to stdout if code is Done, else to stderr
};

}  // namespace signet
