#include "coordinator/daemon/sleep_guard.hpp"

#include <utility>

#include "core/platform/log.hpp"

namespace signet {

void SleepGuard::keep_awake(bool wanted) {
  if (std::exchange(wanted_, wanted) == wanted) return;
  if (!wanted) return lock_.reset();
  auto taken = WakeLock::take();
  if (taken) {
    lock_ = *std::move(taken);
  } else if (!std::exchange(has_failed_, true)) {
    // No warning, because servers, boards and containers do not sleep.
    log_info(
        "this machine is not kept awake during runs ({}); on a laptop, turn off automatic sleep",
        taken.error().message);
  }
}

}  // namespace signet
