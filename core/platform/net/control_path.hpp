#pragma once

// Internal to core/platform: the Unix path of a coordinator's control socket.

#include <string>

#include "core/base/result.hpp"

namespace signet {

/// ZeroMQ's address for a Unix path. Fails with Malformed if the path is empty or longer than the
/// system's limit of 107 bytes.
Result<std::string> control_endpoint_of(const std::string& path);

/// State of a path, found by connecting without sending anything. Listening: a process accepts
/// connections, or is too busy at the moment. Stale: the socket of a killed process.
enum class ControlPeer { Nothing, Listening, Stale, NoSocket };

/// Fails with Denied if this user may not connect, and Malformed if the path is too long.
Result<ControlPeer> look_for_control(const std::string& path);

/// While it exists, files that this process creates are accessible to its user alone. No other
/// thread may create files meanwhile, because the mask applies to the whole process.
class PrivateFiles {
 public:
  PrivateFiles();
  ~PrivateFiles();
  PrivateFiles(const PrivateFiles&) = delete;
  PrivateFiles& operator=(const PrivateFiles&) = delete;

 private:
  unsigned before_;
};

}  // namespace signet
