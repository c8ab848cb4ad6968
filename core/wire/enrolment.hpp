#pragma once

#include <cstdint>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Version of the two messages below.
inline constexpr std::uint16_t kEnrolmentProtocol = 1;

/// A board's request to join the fleet.
struct EnrolRequest {
  std::uint16_t version = kEnrolmentProtocol;
  Bytes secret;      ///< of the join token
  std::string name;  ///< requested; "": the one of the token, else `host`
  std::string host, software;
  std::string key;  ///< public key of the board
};

/// Result of a request. These numbers are part of the protocol and never change.
enum class EnrolVerdict : std::uint8_t {
  Enrolled = 1,
  BadToken = 2,  ///< unknown, withdrawn, or used by another board
  BadName = 3,   ///< taken, invalid, or not the name of the token
  Revoked = 4,   ///< the board's key was revoked
  Version = 5,   ///< this version of the request is not supported
  Full = 6,      ///< no more boards can be enrolled
  TryLater = 7,  ///< the enrolment could not be saved
};

struct EnrolAnswer {
  std::uint16_t version = kEnrolmentProtocol;
  EnrolVerdict verdict = EnrolVerdict::BadToken;
  std::string name;  ///< name of the enrolled board
  std::string text;  ///< reason of a refusal, for people
};

Bytes encode(const EnrolRequest& request);
Bytes encode(const EnrolAnswer& answer);

// Decode untrusted bytes. Both fail with Malformed.
Result<EnrolRequest> decode_enrol_request(ByteView frame);
Result<EnrolAnswer> decode_enrol_answer(ByteView frame);

}  // namespace signet
