#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <numbers>

#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"

namespace signet {

/// For private votes, whose signs are mostly those of their noise. Agents send the mean square of
/// the noised gradient in units of the noise. With its mean 1 + e over the run so far, the noise
/// makes the share p = atan(1 / sqrt(e)) / pi of the signs mismatch, and
///   eta_k = c * rms(x_0) / sqrt(K) * warm_up(k) * anneal(k),  c = 13 sqrt(1 - 2 p).
/// c has limits, since the estimate is noisy itself. docs/methods.md explains the values.
class NoisedRate final : public RateController {
 public:
  NoisedRate(std::uint64_t rounds, const RunFacts& facts)
      : rounds_(rounds), rms_(facts.parameter_rms) {}

  float rate(const RoundStatistics& s) override {
    seen_ += 1;
    excess_ += (s.local - 1 - excess_) / seen_;
    const double agreement = std::atan(std::sqrt(std::max(excess_, 0.0))) * 2 / std::numbers::pi;
    const double reach = s.carried ? std::clamp(kReach * std::sqrt(agreement), kReachMin, kReachMax)
                                   : kReachOfMajority;
    const auto total = static_cast<double>(rounds_);
    const double warm_up = rise(s.round, warm_up_rounds(total));
    return usable_rate(reach * rms_ / std::sqrt(total) * warm_up * anneal(s.round, rounds_));
  }

  Bytes state() const override {
    const std::array saved{seen_, excess_, rms_};
    return to_bytes(std::as_bytes(std::span(saved)));
  }

  Status restore(ByteView state) override {
    std::array<double, 3> saved{};
    if (state.size() != sizeof saved) return wrong_rate_state();
    std::memcpy(saved.data(), state.data(), sizeof saved);
    seen_ = saved[0];
    excess_ = saved[1];
    rms_ = saved[2];
    return {};
  }

 private:
  static constexpr double kReach = 13, kReachMin = 1.5, kReachMax = 4;
  static constexpr double kReachOfMajority = 0.5;  // while the units of the carry are searched

  std::uint64_t rounds_;
  double rms_;
  double seen_ = 0, excess_ = 0;
};

}  // namespace signet
