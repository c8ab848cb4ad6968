#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/ids.hpp"
#include "simulation/baselines/baseline.hpp"
#include "simulation/liar_spec.hpp"
#include "simulation/pool.hpp"

namespace signet {

/// What an agent reports after its local steps: x - y, for its start x and its end y.
struct Change {
  std::size_t agent = 0;
  float weight = 0;             ///< the agent's share of the samples of all that are there
  std::vector<float> values{};  ///< [dimension]
};

/// Replaces the changes of agents that lie. The last agents do, as in a fleet that votes. If the
/// first colluder is away, the next one takes its place.
class FalseChanges {
 public:
  FalseChanges(const LiarSpec& spec, std::size_t agents, std::uint64_t seed);

  /// `changes` are sorted by agent.
  void apply(RoundId round, std::span<Change> changes) const;

 private:
  LieKind kind_;
  std::uint64_t seed_;
  std::size_t first_;  // index of the first agent that lies
};

/// Overwrites `into` ([dimension]) with the combination of `changes`, of which there is at least
/// one. Values that are not numbers count as the highest ones for Median and Trimmed. Bits do not
/// depend on the number of threads.
void combine(Combine how, std::span<const Change> changes, Pool& pool, std::span<float> into);

}  // namespace signet
