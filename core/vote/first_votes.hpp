#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/vote/voter_trust.hpp"

namespace signet {

/// Judges voters by their votes in the first rounds of a run.
///
/// Only there can wrong votes be told from honest ones: the loss falls steeply, and all honest
/// agents vote nearly alike, even if their sensors, classes and batches differ. Near an optimum,
/// each agent is drawn towards the optimum of its own data. Honest votes may then oppose each
/// other, or look random. Therefore rounds from kRounds on change nothing here.
///
/// Two figures separate the causes. VoterTrust estimates how often a voter is right from the
/// mismatches between voters. Its steadiness is how often it repeats its own signs: random votes do
/// not, whereas an honest agent with other data does. tests/remarks measures the error rates.
///
/// Cost of observe(): that of VoterTrust, for at most kVotersMost voters. Memory: at most 32 KiB
/// per voter, released after the last of these rounds. Deterministic; not thread-safe.
class FirstVotes {
 public:
  static constexpr std::uint64_t kRounds = 16;
  /// Voters compared in one round; larger fleets take turns.
  static constexpr std::size_t kVotersMost = 64;

  struct Opinion {
    bool known = false;      ///< seen in enough rounds, and the fleet agreed at all
    double wrong_share = 0;  ///< estimated part of wrong signs: 0.5 is random, 1 is all reversed
    /// Its reliability (1 - 2 wrong_share) divided by that of the best voter: 1 is as good as the
    /// best, 0 is random, and -1 is wrong as often as the best is right.
    double standing = 0;
    /// Agreement of its signs with those of its previous vote: 1 is all equal, 0 is random.
    double steadiness = 0;
  };

  /// True if observe() uses this round.
  static bool counts(RoundId round) { return round.value < kRounds; }
  /// Adds the votes of a round. The order of the voters must not change between rounds; see
  /// VoterTrust::observe().
  void observe(RoundId round, std::span<const VoterTrust::Voter> voters);
  Opinion of(std::string_view name) const;

  /// Removes a voter. A later voter with this name is new.
  void forget(std::string_view name);
  /// Transfers the results of `from` to the name `to`.
  void rename(std::string_view from, const std::string& to);

 private:
  struct Steadiness {
    std::vector<Word> last;  // words of its previous vote, spread over all coordinates
    double sum = 0;          // sum of the agreements of successive votes
    std::uint32_t pairs = 0;
  };
  void compare_with_last(const VoterTrust::Voter& voter);

  VoterTrust trust_;
  std::map<std::string, Steadiness, std::less<>> steadiness_;
  double best_ = 0;        // best reliability among the last observed voters
  double coins_most_ = 1;  // highest reliability that random votes can reach by chance
  std::size_t next_ = 0;   // next voter, if voters take turns
};

}  // namespace signet
