#pragma once

// Internal to core/platform.

#include <set>
#include <string>
#include <vector>

#include <sys/socket.h>

namespace signet::zeromq {

/// Knows the open connections, and closes some of them. libzmq 4.3.4 cannot close single
/// connections of a bound socket. But it reports the descriptor of a message's connection
/// (ZMQ_SRCFD), and after shutdown(2) libzmq treats the connection as broken.
class Connections {
 public:
  /// Records that a message came over `descriptor`. `routing_id` is unique per connection.
  void note(int descriptor, const std::string& key, const std::string& routing_id);
  /// Closes all connections of `key`.
  void cut_off(const std::string& key);
  /// Closes the connection with this routing id.
  void hang_up(const std::string& routing_id);
  /// The routing ids of the connections that libzmq has not closed.
  std::set<std::string> open_peers() const;

 private:
  struct Connection {
    std::string key, routing_id;
    sockaddr_storage peer{};  // detects that the descriptor belongs to another connection now
  };
  /// Closes the connections whose `field` has this value.
  void close(std::string Connection::* field, const std::string& value);

  // Usually one connection. A delayed message may arrive after its descriptor was reused. Then both
  // keys are kept, and cutting off either one closes the connection, in the worst case
  // unnecessarily.
  std::vector<std::vector<Connection>> by_descriptor_;
};

}  // namespace signet::zeromq
