// A board is *far* if its coordinator is in no network to which the board is attached directly.
// Bytes may cost money there, so the board keeps quiet, and the coordinator has to be patient.
#pragma once

#include <chrono>

#include "core/base/time.hpp"

namespace signet {

/// Between the heartbeats of an idle board. Many NATs forget a connection after four minutes.
inline constexpr Duration kFarHeartbeat = std::chrono::seconds(220);
/// The longest pause between two attempts to connect, so that two of them fit into kFarReturn.
inline constexpr Duration kFarPauseMax = std::chrono::seconds(140);
/// TCP ends a connection within this time after a message that is not acknowledged.
inline constexpr Duration kTcpGivesUp = std::chrono::seconds(70);
/// A far board is connected this long after its coordinator is back, even if it has to find out
/// first that its connection is dead. The default of round.wait_s must not be shorter.
inline constexpr Duration kFarReturn = kFarHeartbeat + kTcpGivesUp;

}  // namespace signet
