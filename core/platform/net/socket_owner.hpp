// Any user of a machine can connect to a loopback address, or listen there. These functions tell
// this process's user from the others. linux/ and macos/ each define them.
#pragma once

#include <cstdint>
#include <string>

namespace signet {

/// One end of a TCP connection.
struct TcpEnd {
  std::string address;  ///< numeric, without brackets
  std::uint16_t port = 0;
};

/// False if the system does not tell who owns a socket, so that is_own_peer() is never true.
bool tells_socket_owners();

/// True if the socket at `peer` is open, is connected to `own`, and belongs to this process's user.
/// Root is no exception, because a forward that root runs is anyone's. Asks the kernel, which takes
/// some microseconds.
bool is_own_peer(const TcpEnd& peer, const TcpEnd& own);

}  // namespace signet
