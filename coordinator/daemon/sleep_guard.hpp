#pragma once

#include <memory>

#include "core/platform/system_manager.hpp"

namespace signet {

/// Holds a wake lock while one is wanted.
class SleepGuard {
 public:
  /// Asks the system only when `wanted` changes. Logs the first failure.
  void keep_awake(bool wanted);

 private:
  std::unique_ptr<WakeLock> lock_;
  bool wanted_ = false, has_failed_ = false;
};

}  // namespace signet
