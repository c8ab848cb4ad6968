#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/identity/token.hpp"
#include "core/platform/net/keys.hpp"
#include "core/wire/enrolment.hpp"

namespace signet {

/// Enrols the board with `keys` in the fleet of `token`, under `name` ("": the name in the token).
/// Uses the port of agents, or the enrolment port of coordinators with version 0.1.0.
///
/// Fails with Denied (the server does not have the key in the token), Missing (unknown token),
/// Unavailable (no answer within `timeout`) or Malformed (invalid token or answer).
Result<EnrolAnswer> enrol(const JoinToken& token, const KeyPair& keys, std::string name,
                          Duration timeout);

}  // namespace signet
