#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Everything that a board needs to join a fleet, as one word to copy. It works for any holder;
/// only the coordinator knows for how many boards, and how long.
struct JoinToken {
  std::vector<std::string> addresses;  ///< of the coordinator: 1 to 8 addresses "tcp://HOST:PORT"
  std::string server_key;              ///< the coordinator's public key, see is_key()
  Bytes secret;                        ///< kSecretBytes bytes

  bool operator==(const JoinToken&) const = default;
};

inline constexpr std::size_t kTokenAddressesMax = 8;
inline constexpr std::size_t kTokenAddressMax = 255;  ///< characters per address
/// Limit of a token's characters; longer texts are not parsed.
inline constexpr std::size_t kTokenTextMax = 4096;

/// "signet1" followed by lower-case letters and digits, so that shells, mails and double clicks
/// treat it as one word.
std::string to_text(const JoinToken& token);

/// Ignores case, spaces and line breaks, and reads UTF-16 too. Fails with Malformed; the message
/// says whether the text is no token, a damaged one, or one of a newer version.
Result<JoinToken> parse_token(std::string_view text);

}  // namespace signet
