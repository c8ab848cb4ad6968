#pragma once

// Requests to the system's daemons. linux/ and macos/ each define them.

#include <memory>
#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Sends lines of sd_notify(3) to the service manager. Errors are ignored, because the manager
/// reports them itself.
void notify_service_manager(const std::string& state);
/// None if no watchdog observes this process.
std::optional<Duration> watchdog_timeout();

/// Keeps the machine from going to sleep until it is destroyed, or the process ends. Closing a
/// laptop's lid still suspends it.
class WakeLock {
 public:
  /// Usually takes milliseconds. Fails with Denied if this user may not have one, and with another
  /// kind if the system offers none.
  static Result<std::unique_ptr<WakeLock>> take();

  WakeLock() = default;
  virtual ~WakeLock() = default;
  WakeLock(const WakeLock&) = delete;
  WakeLock& operator=(const WakeLock&) = delete;
};

}  // namespace signet
