#pragma once

#include "core/optim/rate_controller.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"
#include "core/optim/smoothness.hpp"

namespace signet {

/// Equation (1): eta*_k = S_k / L.
class PaperRate final : public RateController {
 public:
  PaperRate(SmoothnessEstimate smoothness, Statistic statistic, bool probed)
      : smoothness_(smoothness), statistic_(statistic), probed_(probed) {}
  float rate(const RoundStatistics& s) override {
    smoothness_.add(probed_ ? s.trainer_curvature : s.curvature);
    return usable_rate((statistic_ == Statistic::Local ? s.local : s.cross) /
                       smoothness_.value(s.density));
  }
  const SmoothnessEstimate& smoothness() const { return smoothness_; }
  Bytes state() const override { return smoothness_.state(); }
  Status restore(ByteView state) override { return smoothness_.restore(state); }

 private:
  SmoothnessEstimate smoothness_;
  Statistic statistic_;
  bool probed_;
};

}  // namespace signet
