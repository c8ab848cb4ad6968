#pragma once

// Internal to core/platform.

#include <map>
#include <string>
#include <vector>

#include <sys/types.h>

namespace signet::zeromq {

/// True if the other end of this TCP connection is open, and belongs to this process's user.
bool has_own_peer(int descriptor);

/// Knows the connections of this process's user. libzmq reports the descriptor of a
/// message's connection, but may have closed that and used it again by the time the message is
/// read. A peer may also choose its routing id. Both are therefore tied to the socket's inode.
class OwnPeers {
 public:
  /// True if the message is of this user. Asks for the owner at a connection's first message.
  bool admits(int descriptor, const std::string& routing_id);
  /// True if the connection on which this id was admitted is still open.
  bool is_open(const std::string& routing_id) const;

 private:
  struct Connection {
    ino_t inode = 0;
    std::string routing_id;
    std::string former_id;  // of the descriptor; its last messages may still be unread
  };

  std::vector<Connection> by_descriptor_;
  std::map<std::string, int> descriptors_;  // by routing id
};

}  // namespace signet::zeromq
