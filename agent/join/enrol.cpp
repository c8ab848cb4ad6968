#include "agent/join/enrol.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include "agent/join/joined_config.hpp"
#include "core/base/version.hpp"
#include "core/identity/join_key.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/enrolment_client.hpp"

namespace signet {

namespace {

constexpr Duration kPerAddress = std::chrono::seconds(5);

/// Requests to a host: over the port of agents, with the key pair of the token, or over the
/// enrolment port of version 0.1.0, with the key pair of the board.
class EnrolmentRequests {
 public:
  EnrolmentRequests(const JoinToken& token, const KeyPair& keys, EnrolRequest request)
      : token_(token), keys_(keys), request_(encode(request)) {
    const JoinKey key = join_key_of(hash_secret(token.secret));
    token_keys_.public_key = key.public_key;
    token_keys_.secret_key = key.secret_key;
    request.key = keys.public_key;
    request_with_key_ = encode(request);
  }

  Result<Bytes> send_to_agent_port(const CoordinatorHost& host, Duration wait) const {
    return request_enrolment({host.agents, token_.server_key}, token_keys_, request_with_key_,
                             wait);
  }
  Result<Bytes> send_to_enrolment_port(const CoordinatorHost& host, Duration wait) const {
    return request_enrolment({host.enrolment, token_.server_key}, keys_, request_, wait);
  }
  /// Tries the second port if the first one does not accept the token.
  Result<Bytes> send_to_either_port(const CoordinatorHost& host, Duration wait) const {
    auto answer = send_to_agent_port(host, wait);
    if (answer || answer.error().kind != ErrorKind::Missing) return answer;
    auto other = send_to_enrolment_port(host, wait);
    return other ? other : answer;
  }

 private:
  const JoinToken& token_;
  const KeyPair& keys_;
  KeyPair token_keys_;
  Bytes request_, request_with_key_;
};

Result<Bytes> request_from_hosts(const std::vector<CoordinatorHost>& hosts,
                                 const EnrolmentRequests& requests, Duration timeout) {
  const Instant end = steady_now() + timeout;
  std::optional<Error> refused;
  for (std::size_t i = 0;; ++i) {
    const std::size_t count = hosts.size(), at = i % count;
    // Divides the remaining time, so that each host is tried.
    const Duration wait =
        std::min(kPerAddress, (end - steady_now()) / static_cast<Duration::rep>(count - at));
    const bool try_agent_port = i / count % 2 == 0;
    auto answer = try_agent_port ? requests.send_to_either_port(hosts[at], wait)
                                 : requests.send_to_enrolment_port(hosts[at], wait);
    if (answer) return answer;
    // Another program may answer at one address, and the coordinator at the next.
    const ErrorKind kind = answer.error().kind;
    if (kind == ErrorKind::Denied || kind == ErrorKind::Missing) refused = answer.error();
    const bool last = i + 1 >= count && (refused || steady_now() >= end);
    if (last) return refused.value_or(answer.error());
    log_info("{}", answer.error().message);
  }
}

}  // namespace

Result<EnrolAnswer> enrol(const JoinToken& token, const KeyPair& keys, std::string name,
                          Duration timeout) {
  const auto hosts = hosts_of(token);
  if (hosts.empty())
    return Error{ErrorKind::Malformed,
                 "the token contains no coordinator address; it was not made by `signet token`"};
  EnrolRequest request;
  request.secret = token.secret;
  request.name = std::move(name);
  request.host = name_from_host(host_name());
  request.software = std::string("signet ") + kVersion;
  const auto answer =
      request_from_hosts(hosts, EnrolmentRequests(token, keys, std::move(request)), timeout);
  if (!answer) return answer.error();
  return decode_enrol_answer(*answer);
}

}  // namespace signet
