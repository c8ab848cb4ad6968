#pragma once

#include <cstdint>
#include <optional>

#include "core/job/job.hpp"
#include "core/rules/voter.hpp"
#include "core/vote/disagreement.hpp"
#include "core/vote/pull_watch.hpp"
#include "core/vote/vote_means.hpp"

namespace signet {

/// Everything that the rule of carry.cpp saves with a round.
struct CarryState {
  CarryState(const Job& job, std::size_t signs, Matrices of_model = {});

  /// Whether the votes of the open round have a carry.
  bool carries() const { return means && !means->probing(); }
  /// For a vote of the open round.
  VoteVerdict verdict_on(const Voter& voter) const;
  /// For VoteMeans::decide().
  std::uint32_t dither(RoundId round) const;
  /// Leaves the plain majority.
  void begin_search() { means.emplace(dimension, momentum, matrices); }

  /// See VoteRule::state(): [`other` | figures | pulls | VoteMeans, if there are any]. The first
  /// three parts have a size in front, as by join_state().
  SharedBytes state(const Bytes& other) const;
  Result<ByteView> restore(ByteView state);

  std::uint64_t seed;
  std::size_t dimension;
  double momentum;  ///< of VoteMeans
  bool is_normalised;
  Matrices matrices;

  struct Figures {
    Disagreement disagreement;
    std::uint64_t samples_full = 0;  ///< see VoteTerms
    double weight_decay = 0;
  };
  Figures figures;
  PullWatch pulls;
  std::optional<VoteMeans> means;  ///< none while the plain majority decides
};

}  // namespace signet
