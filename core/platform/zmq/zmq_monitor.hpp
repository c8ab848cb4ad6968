#pragma once

// Internal to core/platform.

#include <string>

#include "core/base/time.hpp"
#include "core/platform/zmq/zmq_socket.hpp"

namespace signet::zeromq {

/// Timeout of a handshake, long enough for several round trips on the slowest links.
inline constexpr Duration kHandshakeMax = std::chrono::seconds(10);

/// Reports what libzmq does with the single connection of a socket.
class ConnectionMonitor {
 public:
  enum class News {
    Nothing,
    Connected,
    Failed,          ///< no connection for now
    Lost,            ///< an established connection was closed
    Denied,          ///< the other side rejects this key
    NoCommonGround,  ///< the other side has another key, or only one side uses encryption
    Closed,          ///< during the handshake, which also happens when a process ends
    Silent,          ///< the other side accepted the connection, but did not answer
  };

  /// Starts to monitor `socket`, which must not have connected yet.
  void open(zmq::context_t& context, zmq::socket_t& socket, const std::string& name);
  /// Must be called before closing the socket, which takes libzmq some time. Otherwise libzmq's I/O
  /// thread, which serves all sockets, could block forever on an event that nobody reads.
  void close_at_once();
  News next();
  WatchedSocket& socket() { return events_; }

  /// How far the last try has come.
  enum class Stage {
    Resolving,  ///< the name was not found, or the machine lacks its family
    Connecting,
    Accepted,
  };
  /// After News::Failed.
  Stage failed_at() const { return failed_at_; }
  /// The IP address of the last TCP connection; "" if that was closed at once.
  const std::string& peer() const { return peer_; }
  /// That of the last TCP connection. libzmq may have closed it and used it again since.
  int descriptor() const { return descriptor_; }

 private:
  News after_handshake_failed();

  WatchedSocket events_;
  std::string peer_;
  int descriptor_ = -1;
  Stage stage_ = Stage::Resolving, failed_at_ = Stage::Resolving;
  void* watched_ = nullptr;  // libzmq's handle of the socket
  Instant reached_{};        // time of the last TCP connection
  unsigned closed_ = 0;      // handshakes in a row that the other side closed
};

}  // namespace signet::zeromq
