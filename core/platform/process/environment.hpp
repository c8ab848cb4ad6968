#pragma once

#include <cstdlib>
#include <string>

namespace signet {

/// "" if it is not set.
inline std::string environment_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

/// The state folder that systemd gives to a service; "" without a service.
inline std::string service_state_folder() {
  return environment_variable("STATE_DIRECTORY");
}

/// The user's folder for the caches of all programs; "" if there is none. It may not exist yet.
inline std::string user_cache_folder() {
  if (std::string folder = environment_variable("XDG_CACHE_HOME"); !folder.empty()) return folder;
  const std::string home = environment_variable("HOME");
  return home.empty() ? "" : home + "/.cache";
}

}  // namespace signet
