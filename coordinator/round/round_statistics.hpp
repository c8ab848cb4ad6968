#pragma once

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/weighted_tally.hpp"
#include "core/optim/rate_controller.hpp"

namespace signet {

/// Combines the figures that came with the votes of `round`, without its margin. A single agent
/// with invented figures has a bounded effect. Needs tally.majority().
/// `first_change`: the fleet's mean |change| in the first round, scaled to this round's local rate;
/// 0 if it is unknown.
RoundStatistics statistics_of(RoundId round, const Roster::Participants& participants,
                              const WeightedTally& tally, double first_change);

}  // namespace signet
