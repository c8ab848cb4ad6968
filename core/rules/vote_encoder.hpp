#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/signs/sign_vector.hpp"
#include "core/wire/messages.hpp"

namespace signet {

struct EncodedVote {
  RoundId round;
  /// Estimates of the sum in equation (1), see sign_statistics.hpp. For votes on local steps, the
  /// encoder sets them to the mean absolute change and its root mean square.
  double local = 0, cross = 0;
  PackedSigns signs;

  // For votes with a carry. The trainer sets the first three; see Vote for the others.
  std::uint64_t data_samples = 0;                     ///< of the board; 0: unknown
  std::array<std::span<const float>, 2> halves = {};  ///< see SignStatistics::halves()
  bool far_off = false;  ///< the batch is so unusual that the size of its gradient must not count
  std::optional<float> agreement = {};
  std::vector<std::uint8_t> overflows = {};
  std::uint32_t pattern = 0;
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
