#include "core/platform/zmq/zmq_monitor.hpp"

#include <array>
#include <cstring>
#include <utility>

#include <netdb.h>
#include <sys/socket.h>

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

/// "" if the descriptor is closed by now.
std::string ip_address_of_peer(int descriptor) {
  sockaddr_storage peer = {};
  socklen_t size = sizeof peer;
  auto* address = reinterpret_cast<sockaddr*>(&peer);
  std::array<char, NI_MAXHOST> text{};
  if (::getpeername(descriptor, address, &size) == 0)
    ::getnameinfo(address, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  return text.data();
}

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
    std::int32_t value = -1;
    if (part.size() >= sizeof event + sizeof value)
      std::memcpy(&value, part.data<char>() + sizeof event, sizeof value);
    while (part.more() && take_part(events_.use(), part)) {
    }
    switch (event) {
      case ZMQ_EVENT_CONNECTED:
        reached_ = steady_now();
        descriptor_ = value;
        peer_ = ip_address_of_peer(value);
        stage_ = Stage::Accepted;
        break;
      case ZMQ_EVENT_CLOSED:  // no connection was accepted
        closed_ = 0;
        stage_ = Stage::Connecting;
        break;
      case ZMQ_EVENT_HANDSHAKE_SUCCEEDED: closed_ = 0; return News::Connected;
      case ZMQ_EVENT_HANDSHAKE_FAILED_AUTH: return News::Denied;
      case ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL: return News::NoCommonGround;
      case ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL: return after_handshake_failed();
      case ZMQ_EVENT_CONNECT_RETRIED:
        failed_at_ = std::exchange(stage_, Stage::Resolving);
        return News::Failed;
      case ZMQ_EVENT_DISCONNECTED: return News::Lost;
      default: break;
    }
  }
  return News::Nothing;
}

}  // namespace signet::zeromq
