#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "coordinator/control/answers.hpp"
#include "core/base/result.hpp"

namespace signet {

// Requests that change something. Format:
//   {"version": 1, "ask": "token", "name": "NAME", "addresses": ["tcp://HOST:PORT"]}
//       optional: "uses": 500, "expires_in_s": 604800
//   {"version": 1, "ask": "tokens"}
//   {"version": 1, "ask": "withdraw", "number": 3}     0: all
//   {"version": 1, "ask": "revoke", "name": "NAME"}
//   {"version": 1, "ask": "rename", "name": "OLD", "to": "NEW"}
// Answers have the format of protocol.hpp.

/// An empty name is for any board; without addresses, those of the coordinator are used.
struct MakeToken {
  std::string name;
  std::vector<std::string> addresses;
  std::uint64_t uses = 1;                         ///< number of boards
  std::optional<std::int64_t> expires_in_s = {};  ///< 1 to kTokenLifeMaxS; none: never
};
inline constexpr std::int64_t kTokenLifeMaxS = std::int64_t{3650} * 24 * 3600;
struct ListTokens {};
struct WithdrawToken {
  std::uint64_t number = 0;  ///< 0: all open tokens
};
struct RevokeAgent {
  std::string name;
};
struct RenameAgent {
  std::string name, to;
};
using Order = std::variant<MakeToken, ListTokens, WithdrawToken, RevokeAgent, RenameAgent>;

/// A join token that is not used up.
struct TokenAnswer {
  std::uint64_t number = 0;
  std::string name;  ///< name for the board; "": any
  std::uint64_t uses = 1, used = 0;
  std::optional<std::int64_t> expires_in_s = {};  ///< 0 or less: it has expired; none: never
};

/// A new join token.
struct NewTokenAnswer {
  std::string token;  ///< the token, which is a secret
  std::uint64_t number = 0;
  std::vector<std::string> addresses;  ///< addresses in the token
  /// As ordered, unless the coordinator is too old to know them.
  std::uint64_t uses = 1;
  std::optional<std::int64_t> expires_in_s = {};
};

std::string order_text(const Order& order);

/// For the coordinator. Returns nothing if the text is not an order; use answer_question() then.
/// Fails with Malformed if the order is invalid.
std::optional<Result<Order>> read_order(std::string_view question);

std::string order_failed(const Error& error);
std::string order_done();
std::string order_done(const NewTokenAnswer& made);
std::string order_done(const std::vector<TokenAnswer>& open);

// For clients. They fail like read_status().
Status read_done(std::string_view answer);
Result<NewTokenAnswer> read_new_token(std::string_view answer);
Result<std::vector<TokenAnswer>> read_tokens(std::string_view answer);

/// One JSON object with a final line break, for programs.
std::string new_token_json(const NewTokenAnswer& made);
std::string tokens_json(const std::vector<TokenAnswer>& open);

}  // namespace signet
