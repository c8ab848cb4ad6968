#include "agent/join/enrol.hpp"

#include <utility>
#include <vector>

#include "agent/config/config.hpp"
#include "core/base/endpoint.hpp"
#include "core/base/name.hpp"
#include "core/base/version.hpp"
#include "core/identity/join_key.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/enrolment_client.hpp"

namespace signet {

namespace {

/// The connection uses the key pair of the token, because the fleet does not know the board's yet.
Result<Bytes> request_from_hosts(const JoinToken& token, ByteView request, Duration timeout) {
  const JoinKey key = join_key_of(hash_secret(token.secret));
  KeyPair token_keys;
  token_keys.public_key = key.public_key;
  token_keys.secret_key = key.secret_key;
  std::string addresses;
  for (const std::string& one : token.addresses) addresses += (addresses.empty() ? "" : ", ") + one;
  return request_enrolment({addresses, token.server_key}, token_keys, request, timeout);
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
