#include <array>
#include <optional>

#include "core/platform/clock.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet {

Result<Handshake> try_handshake(const Endpoint& at,
                                const std::optional<AgentTransport::Encryption>& encryption,
                                Duration timeout) {
  using zeromq::ConnectionMonitor;
  std::optional<zmq::context_t> context;  // destroyed after the sockets
  zmq::socket_t socket;
  ConnectionMonitor monitor;
  const int failed = zeromq::error_of([&] {
    context.emplace(1);
    socket = zmq::socket_t(*context, zmq::socket_type::dealer);
    zeromq::set_common_options(socket, kEnrolmentMax, 4, encryption ? zeromq::kCurveBytes : 0);
    socket.set(zeromq::opt::linger, 0);
    if (encryption) zeromq::connect_encrypted(socket, encryption->keys, encryption->server_key);
    monitor.open(*context, socket, "handshake");
    socket.connect(at.text());
  });
  if (failed != 0) return system_error(failed, at.text(), "cannot be connected to");
  const Waker nobody;
  const Instant end = steady_now() + timeout;
  bool closed = false;
  for (Instant now = steady_now(); now < end; now = steady_now()) {
    switch (monitor.next()) {
      case ConnectionMonitor::News::Connected: return Handshake::Opened;
      case ConnectionMonitor::News::Denied: return Handshake::KeyDenied;
      case ConnectionMonitor::News::NoCommonGround: return Handshake::NoCommonGround;
      case ConnectionMonitor::News::Nothing: {
        const std::array sockets{&monitor.socket()};
        zeromq::wait_for(sockets, nobody, end - now);
        break;
      }
      case ConnectionMonitor::News::Silent: return Handshake::NoAnswer;
      case ConnectionMonitor::News::Closed: closed = true; break;
      case ConnectionMonitor::News::Failed:
      case ConnectionMonitor::News::Lost: break;  // libzmq tries again
    }
  }
  return closed ? Handshake::NoCommonGround : Handshake::NoAnswer;
}

}  // namespace signet
