#pragma once

#include <chrono>

#include "core/base/time.hpp"

namespace signet {

/// The machine's monotonic clock. Only the daemons and tests with real processes call it; all other
/// code gets the time as an argument. Times of different machines, or from before and after a
/// reboot, cannot be compared. It stands still while the machine sleeps.
Instant steady_now();

}  // namespace signet
