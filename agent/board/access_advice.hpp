#pragma once

#include <string>

#include "core/base/shell_word.hpp"

namespace signet {

/// The command that lets the services read the data at `path`.
inline std::string allow_command(const std::string& path) {
  return "sudo signet-agent allow " + shell_word(path);
}

/// The remedy for data at `path` that this user may not read.
inline std::string access_advice(const std::string& path) {
  return "for the services, run: " + allow_command(path);
}

}  // namespace signet
