// A board's side of an enrolment. CoordinatorTransport has the server.
#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

#include "core/base/endpoint.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/enrolment_client.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/zmq/zmq_authenticator.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet {
namespace zeromq {

// Interval of repetitions. The coordinator does not answer if requests are too frequent.
constexpr Duration kAskAgain = std::chrono::seconds(1);
// Time to connect to an address of a host name.
constexpr Duration kReach = std::chrono::seconds(3);
// Failed handshakes before the key counts as wrong. Some also fail while a coordinator starts, or
// if another program closes the port.
constexpr int kBroken = 3;
constexpr Duration kBrokenFor = std::chrono::seconds(2);

class Asker {
 public:
  Status start(const EnrolmentServer& server, const KeyPair& own) {
    const auto address = parse_endpoint(server.address);
    if (!address) return address.error();
    address_ = server.address;
    // libzmq would only try the first address of a name.
    const auto reached = is_host_name(address->host) ? reach(*address, kReach) : *address;
    const std::string to = reached ? reached->text() : server.address;
    if (!reached && reached.error().kind == ErrorKind::Missing)
      unknown_name_ = ". Also, " + reached.error().message;
    const int failed = error_of([&] {
      context_.emplace(1);
      zmq::socket_t socket(*context_, zmq::socket_type::dealer);
      set_common_options(socket, kEnrolmentMax, 4, kCurveBytes);
      socket.set(opt::linger, 0);
      socket.set(opt::immediate, true);
      connect_encrypted(socket, own, server.server_key);
      monitor_.open(*context_, socket, "enrolment");
      socket.connect(to);
      socket_.open(std::move(socket), kCurveBytes);
    });
    return failed == 0 ? Status() : system_error(failed, server.address, "cannot be connected to");
  }

  Result<Bytes> ask(ByteView request, Duration timeout) {
    const Waker nobody;
    const Instant end = steady_now() + timeout;
    Instant next = steady_now();
    Received answer;
    Traffic not_counted;
    while (!socket_.take(false, answer, not_counted)) {
      const Instant now = steady_now();
      if (const auto failed = check_connection(now)) return *failed;
      if (now >= end) return no_answer();
      if (now >= next && send_message(socket_.use(), nullptr, {to_bytes(request)}))
        next = now + kAskAgain;
      const std::array sockets{&socket_, &monitor_.socket()};
      // Sending fails before there is a connection, and no event reports that it would succeed.
      const Instant look = next > now ? next : now + std::chrono::milliseconds(20);
      wait_for(sockets, nobody, std::min(look, end) - now);
    }
    return to_bytes(answer.frames.front()->bytes());
  }

 private:
  /// An error if repeating the request is useless.
  std::optional<Error> check_connection(Instant now) {
    const auto news = monitor_.next();
    if (news == ConnectionMonitor::News::Denied) return key_not_accepted();
    if (news != ConnectionMonitor::News::NoCommonGround) return std::nullopt;
    if (broken_ == 0) broken_since_ = now;
    const bool lasts = ++broken_ >= kBroken && now - broken_since_ >= kBrokenFor;
    return lasts ? std::optional(other_key()) : std::nullopt;
  }

  Error key_not_accepted() const {
    return {ErrorKind::Missing,
            address_ +
                ": the coordinator does not accept the token: it was withdrawn, or another board "
                "has used it; create a new one with `signet token`"};
  }

  Error other_key() const {
    return {ErrorKind::Denied,
            address_ +
                ": the server's key does not match the token; the token is from "
                "a different coordinator, or the coordinator's keys have changed"};
  }
  Error no_answer() const {
    return {ErrorKind::Unavailable, address_ +
                                        ": no answer; check that the coordinator is running and "
                                        "that no firewall blocks the port" +
                                        unknown_name_};
  }

  std::string address_;
  std::string unknown_name_;  // a sentence with the remedy, if the host's name was not found
  std::optional<zmq::context_t> context_;  // destroyed after the sockets
  WatchedSocket socket_;
  ConnectionMonitor monitor_;
  int broken_ = 0;  // failed handshakes
  Instant broken_since_{};
};

}  // namespace zeromq

Result<Bytes> request_enrolment(const EnrolmentServer& server, const KeyPair& own, ByteView request,
                                Duration timeout) {
  zeromq::Asker asker;
  if (auto started = asker.start(server, own); !started) return started.error();
  return asker.ask(request, timeout);
}

}  // namespace signet
