#include "agent/join/enrol.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include "agent/config/config.hpp"
#include "core/base/endpoint.hpp"
#include "core/base/name.hpp"
#include "core/base/version.hpp"
#include "core/identity/join_key.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/enrolment_client.hpp"

namespace signet {

namespace {

constexpr Duration kPerAddress = std::chrono::seconds(5);

/// The connection uses the key pair of the token, because the fleet does not know the board's yet.
Result<Bytes> request_from_hosts(const JoinToken& token, ByteView request, Duration timeout) {
  const JoinKey key = join_key_of(hash_secret(token.secret));
  KeyPair token_keys;
  token_keys.public_key = key.public_key;
  token_keys.secret_key = key.secret_key;
  const Instant end = steady_now() + timeout;
  std::optional<Error> refused;
  for (std::size_t i = 0;; ++i) {
    const std::size_t count = token.addresses.size(), at = i % count;
    // Divides the remaining time, so that each host is tried.
    const Duration wait =
        std::min(kPerAddress, (end - steady_now()) / static_cast<Duration::rep>(count - at));
    auto answer =
        request_enrolment({token.addresses[at], token.server_key}, token_keys, request, wait);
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
  JoinToken usable = token;
  std::erase_if(usable.addresses, [](const std::string& one) { return !parse_endpoint(one); });
  if (usable.addresses.empty())
    return Error{ErrorKind::Malformed,
                 "the token contains no coordinator address; it was not made by `signet token`"};
  EnrolRequest request;
  request.secret = token.secret;
  request.name = std::move(name);
  request.host = name_from_host(host_name());
  request.software = std::string("signet ") + kVersion;
  request.key = keys.public_key;
  const auto answer = request_from_hosts(usable, encode(request), timeout);
  if (!answer) return answer.error();
  return decode_enrol_answer(*answer);
}

}  // namespace signet
