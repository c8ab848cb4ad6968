#pragma once

#include <cstdint>
#include <span>

#include "core/signs/sign_vector.hpp"
#include "core/wire/messages.hpp"

namespace signet {

struct EncodedVote {
  RoundId round;
  /// Estimates of the sum in equation (1), see sign_statistics.hpp. For votes on local steps, the
  /// encoder sets them to the mean absolute change and its root mean square.
  double local = 0, cross = 0;
  PackedSigns signs;
};

/// The agent's side of a voting rule: it turns a gradient, or a change by local steps, into signs.
/// It may keep state for each parameter, which a restart loses. An agent may skip or repeat rounds.
class VoteEncoder {
 public:
  virtual ~VoteEncoder() = default;

  /// VoteRule::terms() for the following votes, and the coordinator's number of this agent.
  virtual void use_terms(const VoteTerms& /*terms*/, AgentId /*agent*/) {}
  /// Encodes `vector` ([dimension], finite) for into.round, and may overwrite it. `coin` seeds the
  /// noise and the signs of zeros.
  virtual void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) = 0;
};

}  // namespace signet
