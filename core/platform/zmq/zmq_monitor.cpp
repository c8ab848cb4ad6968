#include "core/platform/zmq/zmq_monitor.hpp"

#include <cstring>
#include <utility>

#include "core/platform/clock.hpp"

namespace signet::zeromq {

constexpr int kConnectionEvents =
    ZMQ_EVENT_CONNECTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH |
    ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |
    ZMQ_EVENT_CONNECT_RETRIED | ZMQ_EVENT_CLOSED | ZMQ_EVENT_DISCONNECTED;
// A coordinator closes the connection if it cannot decrypt the first message of a handshake. This
// number in a row means that the keys differ: a coordinator that ends also closes connections, but
// accepts no new ones.
constexpr unsigned kClosedByKey = 3;

void ConnectionMonitor::open(zmq::context_t& context, zmq::socket_t& socket,
                             const std::string& name) {
  const std::string endpoint = "inproc://monitor-" + name;
  if (zmq_socket_monitor(socket.handle(), endpoint.c_str(), kConnectionEvents) != 0)
    throw zmq::error_t();
  zmq::socket_t events(context, zmq::socket_type::pair);
  events.set(opt::linger, 0);
  events.connect(endpoint);
  events_.open(std::move(events));
  watched_ = socket.handle();
  closed_ = 0;
}

void ConnectionMonitor::close_at_once() {
  if (watched_ != nullptr) zmq_socket_monitor(std::exchange(watched_, nullptr), nullptr, 0);
  events_.close_at_once();
}

/// libzmq reports the same event for a timeout and for a handshake that the other side closed.
ConnectionMonitor::News ConnectionMonitor::after_handshake_failed() {
  constexpr Duration kMargin = std::chrono::seconds(1);
  if (steady_now() - reached_ >= kHandshakeMax - kMargin) return News::Silent;
  return ++closed_ >= kClosedByKey ? News::NoCommonGround : News::Closed;
}

/// Each event has two frames: its number (16 bits) and value (32 bits), then the address.
ConnectionMonitor::News ConnectionMonitor::next() {
  zmq::message_t part;
  while (events_.pending() && take_part(events_.use(), part)) {
    std::uint16_t event = 0;
    if (part.size() >= sizeof event) std::memcpy(&event, part.data(), sizeof event);
    while (part.more() && take_part(events_.use(), part)) {
    }
    switch (event) {
      case ZMQ_EVENT_CONNECTED: reached_ = steady_now(); break;
      case ZMQ_EVENT_CLOSED: closed_ = 0; break;  // no connection was accepted
      case ZMQ_EVENT_HANDSHAKE_SUCCEEDED: closed_ = 0; return News::Connected;
      case ZMQ_EVENT_HANDSHAKE_FAILED_AUTH: return News::Denied;
      case ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL: return News::NoCommonGround;
      case ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL: return after_handshake_failed();
      case ZMQ_EVENT_CONNECT_RETRIED: return News::Failed;
      case ZMQ_EVENT_DISCONNECTED: return News::Lost;
      default: break;
    }
  }
  return News::Nothing;
}

}  // namespace signet::zeromq
