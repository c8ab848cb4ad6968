#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/model/external_tensors.hpp"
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

  // For rotated votes:
  CarryHistory history = {};
  std::size_t skipped_steps = 0;  ///< whose gradient was not finite
};

/// What an agent learns from the update of a round in which its rotated vote was counted.
struct CountedVote {
  RoundId round;
  float unit = 0, worth = 0;  ///< see VoteReceipt
  SignVector outcome;
};

/// The gradient of a local step is `scale` times the `values`.
struct LocalGradient {
  std::span<const float> values = {};  ///< [dimension]; empty if there is no finite gradient
  double scale = 1;
  double squares = 0;       ///< the sum_of_squares() of the values
  bool interrupts = false;  ///< there is no gradient, because the board has to stop for now
};
/// Computes the gradient of the batch of a step at these parameters, which include the frozen ones.
/// It may change those that the fleet does not vote on. The result is used before the next call.
using GradientOfStep = std::function<LocalGradient(std::size_t step, std::span<float> parameters)>;

/// The agent's side of a voting rule: it turns a gradient, or a change by local steps, into signs.
/// It may keep state for each parameter, which a restart loses. An agent may skip or repeat rounds.
class VoteEncoder {
 public:
  virtual ~VoteEncoder() = default;

  /// VoteRule::terms() for the following votes, and the coordinator's number of this agent.
  virtual void use_terms(const VoteTerms& /*terms*/, AgentId /*agent*/) {}
  /// The names and shapes of an external model.
  virtual void use_tensors(const SharedTensors& /*tensors*/) {}
  /// The last vote was counted.
  virtual void use_counted(const std::shared_ptr<const CountedVote>& /*counted*/) {}

  /// Takes the steps of into.round from `parameters`, and returns the vector for encode(), which
  /// lies in `memory`. It is empty if no step was finite, or if one interrupts. The next call
  /// then goes on with that step, if it has the same round and parameters. Only for rules with
  /// VoteRuleType::takes_steps.
  virtual std::span<float> take_steps(std::span<const float> /*parameters*/,
                                      const GradientOfStep& /*gradient_of*/,
                                      std::vector<float>& /*memory*/, EncodedVote& /*into*/) {
    return {};
  }

  /// Encodes `vector` ([vote_dimension()], finite) for into.round, and may overwrite it. `coin`
  /// seeds the signs of zeros.
  virtual void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) = 0;
};

}  // namespace signet
