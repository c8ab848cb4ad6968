#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// Rounds from `first` to `last`, both included; a run begins with round 0.
struct RoundRange {
  std::uint64_t first = 0, last = 0;

  bool operator==(const RoundRange&) const = default;
};

/// When the boards of a simulated fleet take part.
struct PresenceSpec {
  double share = 1;                ///< of the rounds, for each board; 0.001 to 1
  std::optional<RoundRange> away;  ///< rounds without the first board

  bool operator==(const PresenceSpec&) const = default;
};

/// Reads "0.33": 0.001 to 1. Fails with Malformed.
Result<double> parse_presence(std::string_view text);
/// Reads "17-51". Fails with Malformed.
Result<RoundRange> parse_away(std::string_view text);

/// The boards that are there in each round: a function of the specification, the number of boards
/// and the seed, so that all methods have the same ones.
///
/// Each board is there for some rounds and away for some; the shorter stretch has five rounds.
/// Their beginnings are spread evenly, in a random order of the boards, so that the number of
/// boards that are there hardly changes.
class Presence {
 public:
  Presence(const PresenceSpec& spec, std::size_t agents, std::uint64_t seed);

  /// True if no board is ever away.
  bool always() const { return here_ == period_ && !away_; }
  bool there(std::size_t agent, std::uint64_t round) const;
  std::size_t count(std::uint64_t round) const;
  /// Fails with Mismatch if fewer than `least` boards are there in one of the first `rounds`
  /// rounds.
  Status check(std::size_t least, std::uint64_t rounds) const;

 private:
  std::uint64_t period_ = 1, here_ = 1;  // rounds; of a period, each board is there in the first
  std::vector<std::uint64_t> offsets_;   // [agents]
  std::optional<RoundRange> away_;
};

}  // namespace signet
