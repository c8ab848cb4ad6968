#pragma once

#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/keys.hpp"

namespace signet {

/// The addresses for enrolment, and the key that the coordinator must prove to have.
struct EnrolmentServer {
  std::string address;  ///< "tcp://host:7300", or several with commas between them
  std::string server_key;
};

/// Sends `request` over an encrypted connection with the key pair `own`, and returns the answer.
/// It dials like an agent, so that a long `timeout` costs few bytes. Repeats the request until
/// there is one, so that the server must accept repetitions. Fails with Denied if the other side
/// cannot prove to have `server_key`, Missing if it does not accept `own`, Unavailable if there is
/// no answer within `timeout`, or Malformed if the address is invalid.
Result<Bytes> request_enrolment(const EnrolmentServer& server, const KeyPair& own, ByteView request,
                                Duration timeout);

}  // namespace signet
