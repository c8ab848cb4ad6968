// What TCP knows of the path between a board and its coordinator. linux/ and macos/ each define the
// function.
#pragma once

#include <optional>

#include "core/base/time.hpp"

namespace signet {

/// The coordinator limits TCP's segments to this size, in both directions. With all headers they
/// fit into the 1,280 bytes that every path carries, so a path that silently drops larger packets
/// stalls no connection.
inline constexpr int kSegmentMax = 1200;

/// The shortest round trip that the kernel has seen on a connection, which no busy process makes
/// longer. None unless the connection ends at the coordinator itself, as its small segments show:
/// the kernel's figure says nothing of the way behind a relay such as `ssh -L`.
std::optional<Duration> direct_round_trip(int descriptor);

}  // namespace signet
