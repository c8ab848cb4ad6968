// A board is *far* unless its coordinator is in a network to which the board is attached directly,
// and has answered it quickly. Bytes may cost money there, so the board keeps quiet, and the
// coordinator has to be patient. docs/rules.md has the table of these timers.
#pragma once

#include <algorithm>
#include <chrono>

#include "core/base/time.hpp"

namespace signet {

/// The limit of an attempt to connect, for all programs. TCP and the handshake take five round
/// trips, and a modem may have to wake first.
inline constexpr Duration kAttemptMax = std::chrono::seconds(30);
/// TCP's part of that limit, which is short because each repeated SYN costs bytes.
inline constexpr Duration kConnectMax = std::chrono::seconds(10);
/// The longest round trip of a near board. Cellular links do not reach it.
inline constexpr Duration kNearRoundTripMax = std::chrono::milliseconds(10);

/// Between the heartbeats of an idle board. Many NATs forget a connection after four minutes.
inline constexpr Duration kFarHeartbeat = std::chrono::seconds(220);
/// TCP ends a connection within this time after a message that is not acknowledged.
inline constexpr Duration kTcpGivesUp = std::chrono::seconds(70);
/// A far board is connected this long after its coordinator is back, even if it has to find out
/// first that its connection is dead. The default of round.wait_s must not be shorter.
inline constexpr Duration kFarReturn = kFarHeartbeat + kTcpGivesUp;
/// The longest time from one attempt to the next, while the coordinator is away.
inline constexpr Duration kFarPauseMax = kFarReturn - kConnectMax;
/// The same on a link so slow that the modem, the handshake and the hello need more than
/// kConnectMax.
constexpr Duration far_pause_max(Duration round_trip) {
  return kFarReturn - std::clamp(7 * round_trip, kConnectMax, kAttemptMax);
}
/// The longest time between two tries of anything that has little chance, such as a revoked key.
inline constexpr Duration kFarRetryMax = std::chrono::hours(1);

/// How much longer a peer waits after a heartbeat that has announced `quiet`: the board's modem may
/// sleep by then.
constexpr Duration with_wake_up(Duration quiet) {
  return quiet > Duration::zero() ? quiet + kConnectMax : quiet;
}

}  // namespace signet
