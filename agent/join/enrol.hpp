#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/identity/token.hpp"
#include "core/platform/net/keys.hpp"
#include "core/wire/enrolment.hpp"

namespace signet {

/// Enrols the board with `keys` in the fleet of `token`, under `name` ("": the name in the token).
///
/// Fails with Denied (the server does not have the key in the token), Missing (unknown token),
/// Unavailable (no answer within `timeout`) or Malformed (invalid token or answer).
Result<EnrolAnswer> enrol(const JoinToken& token, const KeyPair& keys, std::string name,
                          Duration timeout);

}  // namespace signet
