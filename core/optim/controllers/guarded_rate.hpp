#pragma once

#include <cstddef>
#include <cstdint>

#include "core/optim/rate_controller.hpp"
#include "core/optim/rate_parts/measured_rate.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/optim/rate_parts/step_limits.hpp"

namespace signet {

/// The default for votes on gradients. With equation (1) alone, a large gradient leads to a large
/// step, and this to a larger gradient. Besides, its sum measures how steep the loss is, not how
/// far the parameters may move. Therefore the rate is the geometric mean of a measured and a
/// constant rate. docs/results.md has the measurements.
class GuardedRate final : public RateController {
 public:
  GuardedRate(const RateSpec& spec, std::size_t dimension, std::uint64_t rounds,
              const RunFacts& facts)
      : measured_{PaperRate(spec, dimension, facts)},
        schedule_(spec.horizon, rounds),
        start_(facts.start),
        rms_(facts.parameter_rms) {}

  float rate(const RoundStatistics& s) override;
  Bytes state() const override;
  Status restore(ByteView state) override;
  static void layout(auto& self, auto& state);

 private:
  StepLimit step_limit(const RoundStatistics& s) const;

  MeasuredRate measured_;
  StepCorrection correction_;
  RateSchedule schedule_;
  StartKind start_;
  double rms_;             // of x_0
  double first_loss_ = 0;  // for StepLimit::FirstLoss
};

}  // namespace signet
