#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "agent/trainer/trainer.hpp"
#include "core/signs/rotation.hpp"
#include "simulation/liar_spec.hpp"

namespace signet {

/// Replaces the votes of agents that lie, between their learner and session. The result is a
/// function of the honest votes and the seed.
class Liars {
 public:
  Liars(const LiarSpec& spec, std::size_t agents, std::uint64_t seed);

  std::size_t count() const { return lies_.size(); }
  /// For a run with rotated votes.
  void use_rotation(Rotation rotation) { rotation_ = std::move(rotation); }
  /// The vote of agent `index` instead of `honest`; the same object if the agent does not lie.
  /// Valid until the agent's next call. Colluding agents reverse their own vote if the first one
  /// has not voted in this round yet.
  const Contribution& reported(std::size_t index, const Contribution& honest);
  /// The same of its data, and of its held-out samples.
  DataSummary reported(std::size_t index, DataSummary honest) const;
  HoldoutSums reported(std::size_t index, HoldoutSums honest) const;

 private:
  LiarSpec spec_;
  std::uint64_t seed_;
  std::size_t first_;               // index of the first agent that lies
  std::vector<Contribution> lies_;  // one per agent that lies
  std::optional<Rotation> rotation_;
};

}  // namespace signet
