#pragma once

#include <cstdint>

#include "core/optim/rate_parts/constant_rate.hpp"
#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"

namespace signet {

/// For votes on changes without feedback. They do not measure S_k, so the rate is a constant rate:
///
///   rate = 0.7 rms(x_0) / sqrt(K) x half a cosine        doubled with a carry
///
/// The cosine gave better results than warm-up and anneal. An open run has only the warm-up.
class PlainChangeRate final : public RateController {
 public:
  PlainChangeRate(const RateSpec& spec, std::uint64_t rounds, const RunFacts& facts)
      : schedule_(spec.horizon, rounds), rms_(facts.parameter_rms) {}

  float rate(const RoundStatistics& s) override {
    const double shape =
        schedule_.is_open() ? schedule_.warm_up(s.round) : schedule_.cosine(s.round);
    return usable_rate(carry_factor(s) * constant_rate(kReach, rms_, schedule_.length(s)) * shape);
  }

  // The state has the layout of a GuardedRate that has measured nothing.
  static void layout(auto& self, auto& state) {
    double unused = 0;
    state.numbers(unused, unused, self.rms_);
  }
  Bytes state() const override { return write_rate_state(*this); }
  Status restore(ByteView state) override { return read_rate_state(*this, state); }

 private:
  static constexpr double kReach = 0.7;

  RateSchedule schedule_;
  double rms_;
};

}  // namespace signet
