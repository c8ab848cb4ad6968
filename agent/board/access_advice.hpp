#pragma once

#include <string>

namespace signet {

/// The command that lets the services read the data at `path`.
inline std::string allow_command(const std::string& path) {
  const char* quote = path.find_first_of(" *?[") == std::string::npos ? "" : "'";
  return "sudo signet-agent allow " + (quote + path + quote);
}

/// The remedy for data at `path` that this user may not read.
inline std::string access_advice(const std::string& path) {
  return "for the services, run: " + allow_command(path);
}

}  // namespace signet
