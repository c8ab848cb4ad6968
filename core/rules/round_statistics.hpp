#pragma once

#include "core/optim/rate_controller.hpp"
#include "core/rules/voter.hpp"

namespace signet {

/// Combines the figures that came with the votes of `round`, without its margin. A single agent
/// with invented figures has a bounded effect.
RoundStatistics statistics_of(RoundId round, Voters voters);

/// The same for votes with a carry. RoundStatistics::local is the mean of the absolute estimates: a
/// rare class makes an estimate negative, although its gradient is large.
RoundStatistics carried_statistics_of(RoundId round, Voters voters);

}  // namespace signet
