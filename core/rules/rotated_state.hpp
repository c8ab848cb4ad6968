#pragma once

#include <cstdint>
#include <map>

#include "core/rules/voter.hpp"
#include "core/signs/rotation_sample.hpp"
#include "core/vote/pull_watch.hpp"
#include "core/vote/rotated_tally.hpp"

namespace signet {

/// Everything that the rule of rotated.cpp saves with a round.
struct RotatedState {
  /// `tensors` must not be empty.
  RotatedState(Matrices tensors, std::uint64_t seed);

  /// See VoteRule::state(): [`other` | figures | boards, 16 bytes each | counted | pulls |
  /// RotatedTally]. The first five parts have a size in front, as by join_state(). The figures end
  /// with Board::missed of each board, which the states of version 0.11 lack.
  SharedBytes state(const Bytes& other) const;
  Result<ByteView> restore(ByteView state);

  struct Figures {
    std::uint64_t samples_full = 0;  ///< see VoteTerms
    double weight_decay = 0;
    RoundId reset;                  ///< see VoteTerms
    std::uint64_t wants_reset = 0;  ///< 1 if the remainder is not the sum of honest carries
    float unit = 0, worth = 0;      ///< of the last round
  };
  /// A board that has voted in this run.
  struct Board {
    std::uint64_t samples = 0;
    std::uint32_t votes = 0;   ///< counted since the reset, and thus part of the remainder
    std::uint32_t missed = 0;  ///< rounds since the last of these votes
  };

  Figures figures;
  std::map<AgentId, Board> boards;
  AgentSet counted;  ///< in the last round
  RotatedTally tally;
  RotationSample sample;
  PullWatch pulls;  ///< of the sample
};

}  // namespace signet
