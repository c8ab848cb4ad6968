#pragma once

#include "core/input/features/recent.hpp"

namespace signet {

/// Date and time of the board, for comparison with those in its data. May be wrong, because boards
/// without a battery start at any time.
WallClock wall_clock();

}  // namespace signet
