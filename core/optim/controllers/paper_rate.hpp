#pragma once

#include <cstddef>

#include "core/optim/rate_controller.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"
#include "core/optim/smoothness.hpp"

namespace signet {

/// Equation (1) of the paper, for the true gradient g and a batch's gradient g~:
///
///   eta*_k = S_k / L        S_k = sum_i |g_i| (1 - 2 P[sign(g~_i) != sign(g_i)])
///
/// The agents estimate S_k in two ways (sign_statistics.hpp). L is the smoothness of the loss.
class PaperRate final : public RateController {
 public:
  PaperRate(const RateSpec& spec, std::size_t dimension, const RunFacts& facts)
      : smoothness_(spec.smoothness, dimension),
        statistic_(spec.statistic),
        probed_(facts.votes == VotesOn::ProbedGradients) {}

  float rate(const RoundStatistics& s) override {
    smoothness_.add(probed_ ? s.trainer_curvature : s.curvature);
    const double S = statistic_ == Statistic::Local ? s.local : s.cross;
    const double L = smoothness_.value(s.density);
    return usable_rate(S / L);
  }

  const SmoothnessEstimate& smoothness() const { return smoothness_; }
  /// True if L comes from the probes of an external model.
  bool is_probed() const { return probed_; }
  /// True from the first result of these probes on.
  bool has_probed() const { return probed_ && smoothness_.is_measured(); }

  Bytes state() const override { return smoothness_.state(); }
  Status restore(ByteView state) override { return smoothness_.restore(state); }

 private:
  SmoothnessEstimate smoothness_;
  Statistic statistic_;
  bool probed_;
};

}  // namespace signet
