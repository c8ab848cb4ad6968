// Which rotated votes count. The remainder never forgets, so a vote that no carry makes up for
// would push the model for the rest of the run.
#pragma once

#include <vector>

#include "core/job/job.hpp"
#include "core/rules/rotated_state.hpp"

namespace signet {

/// The verdict on each of the `voters`. A vote's size is Vote::local. It is compared as a multiple
/// of the board's share of the samples, or of the median share if that is larger, because the carry
/// of a small board can be as large as any.
std::vector<VoteVerdict> verdicts_on(Voters voters, const RotatedState& state, const Job& job);

/// u: the mean size of these votes, each of which counts at most as ten times their median. It is
/// small enough for all sums of a round to be finite. `voters` must not be empty.
float common_unit(Voters voters);

}  // namespace signet
