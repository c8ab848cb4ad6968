#include <array>
#include <optional>

#include "core/platform/clock.hpp"
#include "core/platform/net/direct_connection.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet {

Result<Handshake> try_handshake(const Endpoint& at,
                                const std::optional<AgentTransport::Encryption>& encryption,
                                Duration timeout, std::optional<RoundTrip>* round_trip) {
  using zeromq::ConnectionMonitor;
  std::optional<zmq::context_t> context;  // destroyed after the sockets
  zmq::socket_t socket;
  ConnectionMonitor monitor;
  const Instant start = steady_now();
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
  unsigned closed = 0;
  for (Instant now = steady_now(); now < end; now = steady_now()) {
    switch (monitor.next()) {
      case ConnectionMonitor::News::Connected:
        if (round_trip != nullptr) {
          constexpr int kRoundTrips = 5;
          const auto exact = direct_round_trip(monitor.descriptor());
          *round_trip = {exact.value_or((steady_now() - start) / kRoundTrips), exact.has_value()};
        }
        return Handshake::Opened;
      case ConnectionMonitor::News::Denied: return Handshake::KeyDenied;
      case ConnectionMonitor::News::NoCommonGround: return Handshake::NoCommonGround;
      case ConnectionMonitor::News::Nothing: {
        const std::array sockets{&monitor.socket()};
        zeromq::wait_for(sockets, nobody, end - now);
        break;
      }
      case ConnectionMonitor::News::Silent: return Handshake::NoAnswer;
      case ConnectionMonitor::News::Closed:
        if (++closed >= zeromq::kClosedByKey) return Handshake::NoCommonGround;
        break;
      case ConnectionMonitor::News::Failed:
      case ConnectionMonitor::News::Lost: break;  // libzmq tries again
    }
  }
  return closed > 0 ? Handshake::NoCommonGround : Handshake::NoAnswer;
}

}  // namespace signet
