#pragma once

#include "core/rules/vote_rule.hpp"
#include "core/vote/orthogonal.hpp"

namespace signet {

/// The base of rules that count weighted votes with the bit-sliced kernels.
class CountingRule : public VoteRule {
 public:
  CountingRule(std::size_t dimension, std::size_t agents, Matrices matrices = {});

  void open_round(Voters awaited) override;
  void expect(std::uint64_t weight) override { tally_.expect(weight); }
  /// False if only reversed votes have a weight.
  bool can_decide() const override { return tally_.total_weight() == 0 || has_positive_; }

 protected:
  /// See VoteRule::add().
  void count(Voter& voter, int weight);
  /// Completes the tally: if no vote has a weight, all count equally. Returns the voters whose
  /// losses and estimates count.
  std::vector<Voter*> complete(Voters voters);
  /// Completes the tally, and takes its signs. With matrices, it is orthogonalised first; all
  /// weights must then be 0 or 1, and no voter may abstain from a coordinate.
  RoundOutcome close_by_tally(RoundId round, Voters voters);
  MajorityTally& tally() { return tally_; }

 private:
  MajorityTally tally_;
  Matrices matrices_;
  bool has_positive_ = false;
};

}  // namespace signet
