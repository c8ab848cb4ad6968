#include "core/platform/zmq/zmq_monitor.hpp"

#include <array>
#include <cstring>
#include <utility>

#include <netdb.h>
#include <sys/socket.h>

#include "core/base/far_timers.hpp"
#include "core/platform/clock.hpp"

namespace signet::zeromq {

constexpr int kConnectionEvents =
    ZMQ_EVENT_CONNECTED | ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH |
    ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL | ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL |
    ZMQ_EVENT_CONNECT_RETRIED | ZMQ_EVENT_CLOSED | ZMQ_EVENT_DISCONNECTED;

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

void SocketEvents::open(zmq::context_t& context, zmq::socket_t& socket, const std::string& name,
                        int events) {
  const std::string endpoint = "inproc://monitor-" + name;
  if (zmq_socket_monitor(socket.handle(), endpoint.c_str(), events) != 0) throw zmq::error_t();
  zmq::socket_t reader(context, zmq::socket_type::pair);
  reader.set(opt::linger, 0);
  reader.connect(endpoint);
  events_.open(std::move(reader));
  watched_ = socket.handle();
}

void SocketEvents::close_at_once() {
  if (watched_ != nullptr) zmq_socket_monitor(std::exchange(watched_, nullptr), nullptr, 0);
  events_.close_at_once();
}

/// Each event has two frames: its number (16 bits) and value (32 bits), then the address.
std::optional<SocketEvents::Event> SocketEvents::next() {
  zmq::message_t part;
  if (!events_.pending() || !take_part(events_.use(), part)) return std::nullopt;
  Event event;
  if (part.size() >= sizeof event.number + sizeof event.value) {
    std::memcpy(&event.number, part.data(), sizeof event.number);
    std::memcpy(&event.value, part.data<char>() + sizeof event.number, sizeof event.value);
  }
  while (part.more() && take_part(events_.use(), part)) {
  }
  return event;
}

void ConnectionMonitor::open(zmq::context_t& context, zmq::socket_t& socket,
                             const std::string& name) {
  events_.open(context, socket, name, kConnectionEvents);
}

/// libzmq reports the same event for a timeout and for a handshake that the other side closed.
ConnectionMonitor::News ConnectionMonitor::after_handshake_failed() const {
  constexpr Duration kMargin = std::chrono::seconds(1);
  return steady_now() - reached_ >= kAttemptMax - kMargin ? News::Silent : News::Closed;
}

ConnectionMonitor::News ConnectionMonitor::next() {
  while (const auto next = events_.next()) {
    const auto [event, value] = *next;
    switch (event) {
      case ZMQ_EVENT_CONNECTED:
        reached_ = steady_now();
        descriptor_ = value;
        peer_ = ip_address_of_peer(value);
        stage_ = Stage::Accepted;
        break;
      case ZMQ_EVENT_CLOSED:  // no connection was accepted
        stage_ = Stage::Connecting;
        break;
      case ZMQ_EVENT_HANDSHAKE_SUCCEEDED: return News::Connected;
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
