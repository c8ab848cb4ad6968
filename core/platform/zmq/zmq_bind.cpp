#include "core/platform/zmq/zmq_bind.hpp"

#include <cerrno>
#include <string>
#include <tuple>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/platform/net/direct_connection.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet::zeromq {

Error bind_error(int number, const std::string& address) {
  switch (number) {
    case EADDRINUSE:
      return Error{ErrorKind::Unavailable, address +
                                               ": the port is in use; stop the other coordinator "
                                               "or choose another port with --listen"};
    case EADDRNOTAVAIL:
    case ENODEV:
      return Error{ErrorKind::Unavailable, address +
                                               ": this machine has no such address; in --listen, "
                                               "use 0.0.0.0 (all networks), 127.0.0.1 (this "
                                               "machine only) or an address from `hostname -I`"};
    case EINVAL:
      return Error{
          ErrorKind::Malformed,
          "address \"" + address +
              "\" cannot be listened on; give --listen an address like tcp://0.0.0.0:7300"};
    case EACCES:
      return Error{ErrorKind::Denied,
                   address +
                       ": permission denied for this port; ports below 1024 "
                       "need root privileges, so choose a higher port with --listen"};
    default: return Error{kind_of_errno(number), address + ": " + zmq_strerror(number)};
  }
}

/// Binds the same port on the IPv6 loopback address, if there is one, because programs may resolve
/// "localhost" in either family.
Status bind_v6_loopback(zmq::socket_t& socket, std::uint16_t port) {
  const Endpoint v6{"[::1]", port};
  const int failed = error_of([&] { socket.bind(v6.text()); });
  const bool none = failed == EADDRNOTAVAIL || failed == ENODEV || failed == EAFNOSUPPORT ||
                    failed == EPROTONOSUPPORT || failed == EINVAL;
  return failed == 0 || none ? Status() : bind_error(failed, v6.text());
}

Status bind_all_families(zmq::socket_t& socket, Endpoint& address) {
  // libzmq accepts the name of an interface here, but not that of a host.
  const bool local = address.host == "localhost";
  const Endpoint first{local ? "127.0.0.1" : address.host, address.port};
  const int failed = error_of([&] { socket.bind(first.text()); });
  if (failed != 0) return bind_error(failed, first.text());
  // Only takes the port, because libzmq returns 127.0.0.1 as [::ffff:127.0.0.1].
  const auto real = parse_endpoint(socket.get(opt::last_endpoint));
  if (!real) return real.error();
  address.port = real->port;
  return local ? bind_v6_loopback(socket, address.port) : Status();
}

Status bind_to(zmq::context_t& context, zmq::socket_t& socket, Endpoint& address) {
  // libzmq has no option for the size of segments, but it reports its listening descriptors.
  SocketEvents events;
  const int failed = error_of([&] { events.open(context, socket, "bind", ZMQ_EVENT_LISTENING); });
  const Status bound = failed == 0 ? bind_all_families(socket, address)
                                   : system_error(failed, address.text(), "no sockets");
  // macOS refuses this option before there is a connection, and probes for a path's limit itself.
  while (const auto event = events.next())
    std::ignore =
        ::setsockopt(event->value, IPPROTO_TCP, TCP_MAXSEG, &kSegmentMax, sizeof kSegmentMax);
  events.close_at_once();
  return bound;
}

}  // namespace signet::zeromq
