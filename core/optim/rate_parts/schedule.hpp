#pragma once

#include <cstdint>

#include "core/optim/rate_controller.hpp"

namespace signet {

/// The factors of a rate that depend only on the round k and on the number of rounds K.
class RateSchedule {
 public:
  RateSchedule(Horizon horizon, std::uint64_t rounds);

  /// True if the end of the run is unknown.
  bool is_open() const { return horizon_ == Horizon::Open; }
  /// K. For an open run, it is about twice the rounds so far.
  double length(const RoundStatistics& s) const;

  /// Rises from 0 to 1 during the first tenth of the run, or 100 rounds at most. At x_0, gradients
  /// are large everywhere, and full steps would disable the units that should be trained.
  double warm_up(RoundId round) const;
  /// The same during the first quarter, because the curvature of a random external model rises
  /// faster than its L can follow.
  double long_warm_up(RoundId round) const;
  /// Falls linearly to 0 during the second half of the run, because sign steps do not become
  /// shorter near a minimum. It is 1 for an open run.
  double anneal(RoundId round) const;
  /// Falls from 1 to 0 along half a cosine.
  double cosine(RoundId round) const;

 private:
  double rise(RoundId round, double stretch) const;

  Horizon horizon_;
  double rounds_;
};

}  // namespace signet
