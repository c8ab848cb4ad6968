#pragma once

#include <algorithm>
#include <cmath>
#include <cstring>

#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"

namespace signet {

/// For votes on changes with feedback: a multiple of the median change, which becomes smaller with
/// the rate of the local steps.
/// - A step that is too long leads to larger changes, and these to a longer step. Linear models
///   diverge in this way. Therefore the step is limited to a part of rms(x_0).
/// - A part of the fleet has only a part of the data, and takes a shorter step.
class ChangeRate final : public RateController {
 public:
  // The length of x_0 counts as 1 at least, so that a model may begin with zeros.
  ChangeRate(const RateSpec& spec, std::size_t dimension, std::uint64_t rounds,
             const RunFacts& facts)
      : spec_(spec),
        rounds_(rounds),
        agents_(std::max<std::size_t>(facts.agents, 1)),
        rms_(std::max(facts.parameter_rms,
                      1 / std::sqrt(static_cast<double>(std::max<std::size_t>(dimension, 1))))) {}

  float rate(const RoundStatistics& s) override {
    const double limit = kStepMax * rms_ * local_rate_share(spec_, s.round, rounds_);
    const double present = static_cast<double>(s.voters) / static_cast<double>(agents_);
    return usable_rate(std::min(kStepOfChanges * s.change_rms, limit) *
                       std::clamp(present, kPresentMin, 1.0));
  }

  Bytes state() const override { return to_bytes(std::as_bytes(std::span(&rms_, 1))); }

  // A run that was saved without a limit takes it from its current parameters.
  Status restore(ByteView state) override {
    if (state.empty()) return {};
    double rms = 0;
    if (state.size() == sizeof rms) std::memcpy(&rms, state.data(), sizeof rms);
    if (!(rms > 0) || !std::isfinite(rms)) return wrong_rate_state();
    rms_ = rms;
    return {};
  }

 private:
  // docs/voting.md explains the values.
  static constexpr double kStepOfChanges = 4, kStepMax = 0.2;
  // A fleet that has lost most of its boards for good must still learn.
  static constexpr double kPresentMin = 0.25;

  RateSpec spec_;
  std::uint64_t rounds_;
  std::size_t agents_;
  double rms_;
};

}  // namespace signet
