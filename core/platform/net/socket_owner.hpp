// Any user of a machine can connect to a loopback address. These functions tell the coordinator's
// own user from the others. linux/ and macos/ each define them.
#pragma once

#include <cstdint>
#include <string>

namespace signet {

/// One end of a TCP connection.
struct TcpEnd {
  std::string address;  ///< numeric, without brackets
  std::uint16_t port = 0;
};

/// False if the system does not tell who owns a socket, so that is_own_client() is never true.
bool tells_socket_owners();

/// True if the socket at `client` is open, is connected to `server`, and belongs to this process's
/// user or to root. Asks the kernel, which takes some microseconds.
bool is_own_client(const TcpEnd& client, const TcpEnd& server);

}  // namespace signet
