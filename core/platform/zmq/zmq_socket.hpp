#pragma once

// Internal to core/platform. The only header with ZeroMQ's types.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include <zmq.hpp>

#include "core/platform/net/transport.hpp"

namespace signet::zeromq {

namespace opt = zmq::sockopt;

/// Runs `call`; returns 0 or libzmq's error number. The only function that catches ZeroMQ's
/// exceptions.
template <typename Call>
int error_of(Call&& call) {
  try {
    call();
    return 0;
  } catch (const zmq::error_t& error) {
    return error.num();
  }
}

/// Bytes that CURVE adds to a frame: command name (8), nonce (8), authentication code (16) and
/// flags (1).
inline constexpr std::size_t kCurveBytes = 33;

/// Options of all sockets. `frame_extra` is 0 or kCurveBytes, which count towards the limit.
void set_common_options(zmq::socket_t& socket, std::size_t message_max, int queue_max,
                        std::size_t frame_extra = 0);

/// Size of these frames on the wire.
std::uint64_t wire_size(const std::vector<Bytes>& frames, std::size_t frame_extra);

/// A message for several peers, which share its memory.
class SharedMessage {
 public:
  /// Copies `frames`.
  explicit SharedMessage(const std::vector<Bytes>& frames);
  /// Queues the message, preceded by `peer` if the socket routes.
  Sent send(zmq::socket_t& socket, const std::string* peer);

 private:
  std::vector<zmq::message_t> parts_;
};

/// Queues a message, preceded by `peer` if the socket routes.
inline Sent deliver_message(zmq::socket_t& socket, const std::string* peer,
                            const std::vector<Bytes>& frames) {
  return SharedMessage(frames).send(socket, peer);
}
/// Like deliver_message(); returns true if the message was queued.
inline bool send_message(zmq::socket_t& socket, const std::string* peer,
                         const std::vector<Bytes>& frames) {
  return deliver_message(socket, peer, frames) == Sent::Queued;
}

/// Receives one frame without blocking.
bool take_part(zmq::socket_t& socket, zmq::message_t& part);

/// Nothing: the queue is empty. Refused: only invalid messages were received, and there may be
/// more.
enum class Taken { Nothing, Message, Refused };

/// The public key that the sender of a message has proven to own; "" without encryption.
std::string key_of(zmq::message_t& message);

/// The next message with 1 to kMessageFramesMax frames. `routed`: it begins with a routing id.
Taken take_message(zmq::socket_t& socket, bool routed, Received& into, Traffic& traffic,
                   std::size_t frame_extra);

/// A socket that is polled through its file descriptor. libzmq makes it readable only when its
/// state changes (zmq_getsockopt(3), ZMQ_FD), and sending or receiving may clear this signal; the
/// queue must then be checked before the next wait. zmq_poll() checks each socket twice per call,
/// which was half of all system calls for small models.
class WatchedSocket {
 public:
  /// Takes ownership of `socket`.
  void open(zmq::socket_t socket, std::size_t frame_extra = 0);
  /// Closes the socket and drops queued messages.
  void close_at_once();

  explicit operator bool() const { return static_cast<bool>(socket_); }
  /// For sending and receiving. Afterwards there may be messages to receive.
  zmq::socket_t& use() {
    look_ = true;
    return socket_;
  }
  /// The next message without blocking; see take_message(). Makes no system call if nothing has
  /// changed since the queue was empty.
  bool take(bool routed, Received& into, Traffic& traffic);
  /// True if there may be a message. Otherwise the descriptor will signal the next one.
  bool pending();
  /// Result of the last pending() or take(), updated by changed().
  bool may_have() const { return look_ && socket_; }
  int descriptor() const { return descriptor_; }
  /// Must be called when the descriptor was readable.
  void changed() { look_ = true; }

 private:
  zmq::socket_t socket_;
  int descriptor_ = -1;
  std::size_t frame_extra_ = 0;
  bool look_ = false;
};

/// Returns true regularly, so that a second socket is checked even if the first one always has
/// messages and wait_for() does not check any descriptor.
class NowAndThen {
 public:
  bool due() { return ++count_ % kEvery == 0; }

 private:
  static constexpr unsigned kEvery = 64;  // checking costs a system call
  unsigned count_ = 0;
};

/// Limit of the sockets for wait_for().
inline constexpr std::size_t kWatchedMax = 40;

/// Waits for one of the open `sockets`, `waker`, a signal or `timeout`. Returns true if there may
/// be a message.
bool wait_for(std::span<WatchedSocket* const> sockets, const Waker& waker, Duration timeout);

}  // namespace signet::zeromq
