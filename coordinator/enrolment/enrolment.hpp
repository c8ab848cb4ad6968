#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "coordinator/enrolment/fleet_record.hpp"
#include "core/base/result.hpp"
#include "core/wire/enrolment.hpp"

namespace signet {

/// Limit of a fleet's keys, including revoked ones.
inline constexpr std::size_t kFleetKeysMax = 65'535;
/// Limit of open tokens for one board, and separately of those for many. A token for one board
/// beyond it ends the oldest one. A token for many boards only ends one that has expired.
inline constexpr std::size_t kOpenTokensMax = 256;
/// Limit of used tokens whose boards may repeat their request over the port of agents. The most
/// recent ones count.
inline constexpr std::size_t kRecentTokensMax = 256;

/// Decides who may take part, without I/O or clock. Requests do not change the state: each returns
/// a change, which must be saved first and then applied.
///
/// `unix_time` is the coordinator's time in seconds since 1970.
///
/// Cost: O(1) to look up a key, O(log(keys + tokens)) to enrol a board.
class Enrolment {
 public:
  explicit Enrolment(FleetRecord record = {});

  /// The name of the key's owner; null if the key is unknown or revoked.
  const std::string* name_of(const std::string& key) const;
  /// Also true for a revoked key.
  bool knows(const std::string& key) const { return keys_.contains(key); }
  /// True if `key` is the JoinKey of a token that is open or was used recently. Its owner may only
  /// request enrolment.
  bool may_enrol(const std::string& key) const { return join_keys_.contains(key); }
  /// Keys that are not revoked, sorted by name.
  const std::map<std::string, std::string, std::less<>>& names() const { return key_by_name_; }
  /// True if an agent with this name was revoked and the name has not been used since.
  bool was_revoked(std::string_view name) const;
  /// Sorted names for which was_revoked() is true.
  std::vector<std::string> revoked_names() const;
  /// Tokens that are not used up, sorted by number. They may have expired.
  std::vector<FleetToken> open_tokens() const;
  /// Null if the token was withdrawn, or is not of this fleet.
  const FleetToken* token_of(const SecretHash& hash) const;

  /// The answer to a board, and the change that must be saved before it is sent. Repeated requests
  /// of a board with the same token get the same answer.
  struct Decision {
    EnrolAnswer answer;
    std::optional<FleetChange> change;
  };
  Decision decide(const std::string& key, const EnrolRequest& request,
                  std::int64_t unix_time) const;

  // Requests of operators. They fail with Malformed (invalid name or limits), Denied (the name
  // is taken, or there are too many tokens) or Missing (unknown name or token).
  Result<std::vector<FleetChange>> make_token(const SecretHash& hash, const std::string& name,
                                              const std::optional<TokenLimits>& limits,
                                              std::int64_t unix_time) const;
  Result<FleetChange> drop_token(std::uint64_t number) const;
  Result<FleetChange> revoke(std::string_view name) const;
  Result<FleetChange> rename(std::string_view from, const std::string& to) const;

  void apply(const FleetChange& change);

 private:
  Decision decide_name(const std::string& key, const EnrolRequest& request,
                       const FleetToken& token) const;
  std::string numbered_name(const std::string& host) const;
  void add(FleetToken token);

  void on(const TokenMade& made);
  void on(const TokenDropped& dropped);
  void on(const BoardEnrolled& enrolled);
  void on(const BoardRevoked& revoked);
  void on(const BoardRenamed& renamed);

  std::unordered_map<std::string, FleetKey> keys_;
  std::map<std::string, std::string, std::less<>> key_by_name_;  // without revoked keys
  std::map<std::uint64_t, FleetToken> tokens_;                   // by number
  std::set<std::string, std::less<>> names_of_revoked_;          // may be in use again
  std::map<SecretHash, std::uint64_t> number_by_hash_;
  std::set<std::uint64_t> open_numbers_;
  std::unordered_set<std::string> join_keys_;  // public keys
  std::uint64_t next_number_ = 1;
};

}  // namespace signet
