#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "agent/trainer/trainer.hpp"
#include "core/job/job.hpp"
#include "core/signs/noisy_signs.hpp"
#include "core/signs/past_votes.hpp"

namespace signet {

/// Turns a board's gradients, or the changes by its local steps, into signs, with the job's
/// momentum, noise and error feedback.
///
/// Memory: d floats of momentum, if the job has any, and d floats of error feedback; 17 d / 8 bytes
/// of past votes, if the coordinator asks for differences to them.
class VotePacker {
 public:
  VotePacker(const Job& job, std::size_t dimension);

  /// For the following votes. `agent`: the number that the coordinator gave this agent.
  void use_terms(const VoteTerms& terms, AgentId agent);

  /// Packs `vector` ([dimension], finite), which is overwritten, into `into.signs`. `coin` seeds
  /// the noise and the signs of zeros. For a change, the statistics become its mean absolute value
  /// and its root mean square.
  void pack(std::span<float> vector, std::uint64_t coin, Contribution& into);

 private:
  std::uint64_t seed_;
  std::size_t agents_;
  ZeroRule zero_;
  float beta_;
  bool gradients_;               // not changes by local steps
  double noise_;                 // of the job, in units of mean |change|
  std::vector<float> momentum_;  // empty: none
  NoisySigns signs_;
  AgentId agent_;
  float width_ = 0;         // of the common noise; 0: noise of its own
  bool remembers_ = false;  // votes are differences to past_
  PastVotes past_;
};

}  // namespace signet
