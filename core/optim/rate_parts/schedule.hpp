#pragma once

#include <cstdint>

#include "core/base/ids.hpp"
#include "core/optim/rate_spec.hpp"

namespace signet {

/// 1 in the first half of `rounds`; falls linearly to 0 in the second.
double anneal(RoundId round, std::uint64_t rounds);

/// Rises from 0 to 1 during the first `length` rounds.
double rise(RoundId round, double length);

/// The length of the warm-up: a tenth of the run, and at most 100 rounds.
double warm_up_rounds(double rounds);

/// The share of `training.local_rate` that local steps have in round k = `round` of K = `rounds`,
/// where the coordinator has feedback. With the controller Guarded it is min(1, 10 / sqrt(K)), and
/// falls linearly to 0 during the second half of the run; with an open horizon it is
/// min(1, 5 / sqrt(k + 1)). Other controllers have a schedule of their own, and the share is 1.
double local_rate_share(const RateSpec& spec, RoundId round, std::uint64_t rounds);

}  // namespace signet
