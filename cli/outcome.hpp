#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/log.hpp"

namespace signet {

/// Logs the error and returns `code`.
inline ExitCode failed_with(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

/// Writes a command's answer to the standard output. If that fails, logs the reason and returns
/// Other.
inline ExitCode show_answer(const std::string& text) {
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

}  // namespace signet
