// A board's side of an enrolment. CoordinatorTransport has the server.
#include "core/platform/net/enrolment_client.hpp"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <string>
#include <utility>

#include "core/base/endpoint.hpp"
#include "core/base/far_timers.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {
namespace enrolment_client_detail {

// The coordinator does not answer if requests are too frequent, so they are repeated.
constexpr Duration kAskAgain = std::chrono::seconds(1);
// Some handshakes fail while a coordinator starts, so another key counts only if it has lasted for
// this part of the timeout: two seconds of a minute.
constexpr int kPartsOfTimeout = 30;

Error key_not_accepted(const EnrolmentServer& server) {
  return {ErrorKind::Missing,
          server.address +
              ": the coordinator does not accept the token: it was withdrawn, or another board "
              "has used it; create a new one with `signet token`"};
}

Error other_key(const EnrolmentServer& server) {
  return {ErrorKind::Denied, server.address +
                                 ": the server's key does not match the token; the token is from "
                                 "a different coordinator, or the coordinator's keys have changed"};
}

Error no_answer(const EnrolmentServer& server) {
  std::string text = server.address +
                     ": no answer; check that the coordinator is running and that no firewall "
                     "blocks the port";
  for (const auto word : std::views::split(server.address, ',')) {
    std::string one(word.begin(), word.end());
    std::erase(one, ' ');
    const auto address = parse_endpoint(one);
    if (!address || !is_host_name(address->host)) continue;
    if (const auto reached = reach(*address, Duration::zero());
        !reached && reached.error().kind == ErrorKind::Missing)
      text += ". Also, " + reached.error().message;
  }
  return {ErrorKind::Unavailable, std::move(text)};
}

}  // namespace enrolment_client_detail

Result<Bytes> request_enrolment(const EnrolmentServer& server, const KeyPair& own, ByteView request,
                                Duration timeout) {
  using namespace enrolment_client_detail;
  using Trouble = AgentTransport::Trouble;
  const auto opened = AgentTransport::open(
      {server.address, kEnrolmentMax, 4, AgentTransport::Encryption{own, server.server_key}});
  if (!opened) return opened.error();
  AgentTransport& transport = **opened;
  const Waker nobody;
  const Instant start = steady_now(), end = start + timeout;
  Instant ask_at = start;
  Duration wait = kAskAgain;
  bool has_other_key = false;
  std::string logged_reason;
  Received answer;
  while (!transport.receive(answer)) {
    const Instant now = steady_now();
    const Trouble trouble = transport.trouble();
    if (trouble == Trouble::Denied) return key_not_accepted(server);
    has_other_key = (has_other_key || trouble == Trouble::NoCommonGround) && !transport.connected();
    // Another program may answer at one address, and the coordinator at the next.
    const bool is_sure = transport.has_tried_all() && now - start >= timeout / kPartsOfTimeout;
    if (has_other_key && (is_sure || now >= end)) return other_key(server);
    if (now >= end) return no_answer(server);
    // A board that joins at boot may wait for weeks, and its journal must say why.
    const std::string reason =
        has_other_key ? other_key(server).message : server.address + ": no answer yet";
    if (now - start >= kConnectMax && std::exchange(logged_reason, reason) != reason)
      log_warning("{}; still trying", reason);
    if (now >= ask_at && transport.send({to_bytes(request)})) {
      ask_at = now + wait;
      wait = std::min(wait * 3 / 2, kFarPauseMax);
    }
    transport.wait(nobody, std::min(kAskAgain, end - now));
  }
  return to_bytes(answer.frames.front()->bytes());
}

}  // namespace signet
