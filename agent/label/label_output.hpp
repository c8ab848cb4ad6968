// How the parts of `signet-agent label` end.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"
#include "core/platform/log.hpp"

namespace signet::label_detail {

inline ExitCode refuse(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

inline ExitCode answer(const std::string& text) {
  return print_out(text) ? ExitCode::Done : ExitCode::Other;
}

}  // namespace signet::label_detail
