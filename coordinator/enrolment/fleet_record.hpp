#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/identity/secret.hpp"

namespace signet {

/// A board's key as text (see is_key()), and its name. Names are unique among keys that are not
/// revoked.
struct FleetKey {
  std::string key, name;
  bool revoked = false;

  bool operator==(const FleetKey&) const = default;
};

/// Limits of a token that is for several boards or expires.
struct TokenLimits {
  std::uint64_t uses = 1, used = 0;          ///< numbers of boards
  std::optional<std::int64_t> expires = {};  ///< seconds since 1970, by the coordinator's clock

  bool operator==(const TokenLimits&) const = default;
};

/// A join token. Only the hash of its secret is stored.
struct FleetToken {
  SecretHash hash{};
  std::uint64_t number = 0;                ///< increasing number, for people
  std::string name;                        ///< name for the board; "": any
  std::string used_by;                     ///< key of the board; "": not used, or it has limits
  std::optional<TokenLimits> limits = {};  ///< none: for one board, at any time

  bool is_used_up() const { return limits ? limits->used >= limits->uses : !used_by.empty(); }
  bool is_for_many() const { return limits && limits->uses > 1; }
  bool has_expired(std::int64_t unix_time) const {
    return limits && limits->expires && unix_time >= *limits->expires;
  }
  bool operator==(const FleetToken&) const = default;
};

/// The members of a fleet, independent of runs.
struct FleetRecord {
  std::vector<FleetKey> keys;
  std::vector<FleetToken> tokens;
};

// Possible changes. Each is saved before it takes effect.
struct TokenMade {
  FleetToken token;
};
struct TokenDropped {
  SecretHash hash{};
};
/// `key` has used a token and gets `name`.
struct BoardEnrolled {
  std::string key, name;
  SecretHash hash{};
};
struct BoardRevoked {
  std::string key;
};
struct BoardRenamed {
  std::string key, name;
};
using FleetChange =
    std::variant<TokenMade, TokenDropped, BoardEnrolled, BoardRevoked, BoardRenamed>;

}  // namespace signet
