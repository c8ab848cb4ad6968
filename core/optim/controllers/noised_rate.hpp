#pragma once

#include <algorithm>
#include <cmath>
#include <numbers>

#include "core/optim/rate_parts/constant_rate.hpp"
#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"

namespace signet {

/// For private votes, whose signs are mostly those of their noise. Agents send the mean square of
/// the noised gradient in units of the noise. With its mean 1 + e over the run so far, the noise
/// makes the share p = atan(1 / sqrt(e)) / pi of the signs mismatch, and
///   eta_k = c * rms(x_0) / sqrt(K) * warm_up(k) * anneal(k),  c = 13 sqrt(1 - 2 p).
/// c has limits, since the estimate is noisy itself.
class NoisedRate final : public RateController {
 public:
  NoisedRate(std::uint64_t rounds, const RunFacts& facts)
      : schedule_(Horizon::Rounds, rounds), rms_(facts.parameter_rms) {}

  float rate(const RoundStatistics& s) override {
    seen_ += 1;
    excess_ += (s.local - 1 - excess_) / seen_;
    const double agreement = std::atan(std::sqrt(std::max(excess_, 0.0))) * 2 / std::numbers::pi;
    const double reach = s.carried ? std::clamp(kReach * std::sqrt(agreement), kReachMin, kReachMax)
                                   : kReachOfMajority;
    return usable_rate(constant_rate(reach, rms_, schedule_.length(s)) *
                       schedule_.warm_up(s.round) * schedule_.anneal(s.round));
  }

  static void layout(auto& self, auto& state) {
    state.numbers(self.seen_, self.excess_, self.rms_);
  }
  Bytes state() const override { return write_rate_state(*this); }
  Status restore(ByteView state) override { return read_rate_state(*this, state); }

 private:
  static constexpr double kReach = 13, kReachMin = 1.5, kReachMax = 4;
  static constexpr double kReachOfMajority = 0.5;  // while the units of the carry are searched

  RateSchedule schedule_;
  double rms_;
  double seen_ = 0, excess_ = 0;
};

}  // namespace signet
