#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/signs/sign_vector.hpp"

namespace signet {

/// Learns the weight of each voter from how often voters differ from each other.
///
/// Model: voter j is right about a coordinate with probability 1 - p_j, independently of the others
/// (Dawid and Skene 1979, one-coin model). The agreement of two voters, c_ij = 1 - 2 mismatch_ij /
/// n, then has the mean r_i r_j with the reliability r = 1 - 2 p. Reliabilities thus follow from
/// mismatches between voters. Neither the truth is needed nor the majority, which would favour
/// voters that contributed to it. Each round moves r_i towards the weighted median over j of c_ij /
/// r_j, so that colluding voters affect less than half of the terms. The common sign of all r is
/// chosen on the assumption that more than half of the voters are honest.
///
/// The best decision gives voter j the weight log((1 - p_j) / p_j) (Nitzan and Paroush 1982).
/// weight() rounds this to small integers, for the bit-sliced tally. It is 0 for random votes, and
/// negative for a voter that is wrong more often than right: its vote counts reversed. Weights are
/// relative to the best voter of the last round, because voters that left were observed when signs
/// were easier to predict.
///
/// Cost of observe(), for M voters and P = min(M, kPanelMax): up to M P Hamming distances over a
/// window of coordinates that moves every round and is limited by kPairBits, and medians in O(M P
/// log P), which take 17 times as long in the first round. Temporary memory: M P doubles. Permanent
/// memory: a name and 16 bytes per voter. Deterministic; not thread-safe.
class VoterTrust {
 public:
  /// A voter's estimate is used after this number of rounds. Before, its weight is 0, or 1 while
  /// all voters are new.
  static constexpr std::uint32_t kProbation = 5;
  /// Largest absolute weight.
  static constexpr int kWeightMax = 4;
  /// Limit of the bits compared in a round, over all pairs. At least 64 words are compared per
  /// pair.
  static constexpr std::size_t kPairBits = std::size_t{1} << 27;

  /// Each voter is compared with at most this many others, which change with each round.
  static constexpr std::size_t kPanelMax = 128;

  struct Voter {
    std::string_view name;
    const SignVector* signs;
    const SignVector* abstained;  ///< empty if it abstains from nothing
  };

  /// Learns from the votes of a round; fewer than three are ignored. All votes must have the same
  /// dimension, and names must be unique.
  void observe(RoundId round, std::span<const Voter> voters);

  /// r = 1 - 2 P[a sign is wrong], in [-1, 1]; 0 if unknown.
  double reliability(std::string_view name) const;
  /// Weight in the next round, in [-kWeightMax, kWeightMax]. If all would be 0, all are 1.
  int weight(std::string_view name) const;

  /// Removes a voter. A later voter with this name is new.
  void forget(std::string_view name);
  /// Transfers the estimate of `from` to the name `to`.
  void rename(std::string_view from, const std::string& to);

  /// Number of rounds in which this voter was observed.
  std::uint32_t rounds(std::string_view name) const;

  /// The complete state, for restore(), which fails with Corrupt on invalid bytes.
  Bytes state() const;
  Status restore(ByteView state);

 private:
  struct Figure {
    double reliability = 0;
    std::uint32_t rounds = 0;  // observed
    bool here = false;         // took part in the last observed round
    int weight = 0;
  };
  using Figures = std::map<std::string, Figure, std::less<>>;

  void learn(RoundId round, std::span<const Voter> voters);
  void weigh();

  Figures figures_;
  bool all_equal_ = true;  // no estimate can be used yet: all weights are 1
};

}  // namespace signet
