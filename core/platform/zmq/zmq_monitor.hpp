#pragma once

// Internal to core/platform.

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "core/platform/zmq/zmq_socket.hpp"

namespace signet::zeromq {

/// A coordinator closes the connection if it cannot decrypt the first message of a handshake. This
/// number in a row means that the keys differ: a coordinator that ends also closes connections, but
/// accepts no new ones.
inline constexpr unsigned kClosedByKey = 3;

/// The events of a socket; see zmq_socket_monitor(3).
class SocketEvents {
 public:
  struct Event {
    std::uint16_t number = 0;
    std::int32_t value = -1;
  };

  /// `name` must be unique in the context. Throws like cppzmq.
  void open(zmq::context_t& context, zmq::socket_t& socket, const std::string& name, int events);
  /// Must be called before closing the socket, which takes libzmq some time. Otherwise libzmq's I/O
  /// thread, which serves all sockets, could block forever on an event that nobody reads.
  void close_at_once();
  std::optional<Event> next();
  WatchedSocket& socket() { return events_; }

 private:
  WatchedSocket events_;
  void* watched_ = nullptr;  // libzmq's handle of the socket
};

/// Reports what libzmq does with the single connection of a socket.
class ConnectionMonitor {
 public:
  enum class News {
    Nothing,
    Connected,
    Failed,          ///< no connection for now
    Lost,            ///< an established connection was closed
    Denied,          ///< the other side rejects this key
    NoCommonGround,  ///< the other side speaks another protocol; libzmq does not try again
    Closed,          ///< during the handshake; see kClosedByKey
    Silent,          ///< the other side accepted the connection, but did not answer
  };

  /// Starts to monitor `socket`, which must not have connected yet.
  void open(zmq::context_t& context, zmq::socket_t& socket, const std::string& name);
  void close_at_once() { events_.close_at_once(); }
  News next();
  WatchedSocket& socket() { return events_.socket(); }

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
  News after_handshake_failed() const;

  SocketEvents events_;
  std::string peer_;
  int descriptor_ = -1;
  Stage stage_ = Stage::Resolving, failed_at_ = Stage::Resolving;
  Instant reached_{};  // time of the last TCP connection
};

}  // namespace signet::zeromq
