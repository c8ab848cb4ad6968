#pragma once

#include <cstdint>
#include <memory>
#include <span>

#include "core/base/ids.hpp"
#include "core/job/job.hpp"
#include "simulation/baselines/baseline.hpp"
#include "simulation/baselines/cohort.hpp"

namespace signet {

struct BaselineRound {
  double loss = 0;    ///< at the parameters before the step
  double rate = 0;    ///< of this round
  double margin = 0;  ///< see TraceRow
};

/// The state of a method between rounds.
class BaselineMethod {
 public:
  virtual ~BaselineMethod() = default;
  /// Takes a step: changes x ([dimension]) from x_k to x_{k+1}.
  virtual BaselineRound run(RoundId round, double rate, std::span<float> x) = 0;
};

// `cohort` must outlive the method.

/// Sgd, Adam and SignSgd.
std::unique_ptr<BaselineMethod> make_mean_gradient(const BaselineSpec& spec, Cohort& cohort);
/// FedAvg, FedProx and Scaffold. `seed`: of the job, for liars and absent agents.
std::unique_ptr<BaselineMethod> make_local_steps(const BaselineSpec& spec, Cohort& cohort,
                                                 std::uint64_t seed);
/// Centralised; uses the rate, tie and zero rules of `job`.
std::unique_ptr<BaselineMethod> make_centralised(const Job& job, Cohort& cohort);

std::unique_ptr<BaselineMethod> make_method(const BaselineSpec& spec, const Job& job,
                                            Cohort& cohort);

}  // namespace signet
