// Each round moves every parameter by the same distance, the learning rate. Agents estimate how
// often their signs mismatch those of the true gradient, and a RateController turns these estimates
// into the round's rate. A Replica applies the step. docs/voting.md has the formulas, and
// controllers/ has a file for each. Begin with paper_rate.hpp, and go on to guarded_rate.cpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "core/base/bytes.hpp"
#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/optim/rate_spec.hpp"

namespace signet {

/// What the agents' votes are the signs of.
enum class VotesOn {
  Gradients,
  ProbedGradients,  ///< of an external model, whose agents also measure its curvature
  NoisedGradients,  ///< with noise for privacy
  RotatedChanges,   ///< by local steps whose length follows from the rate
};

/// Where x_0, the initial parameters, comes from.
enum class StartKind {
  Random,
  Given,           ///< a model file, which may be trained already
  GivenWithCarry,  ///< the same, in a run that has a carry or may switch to one
};

/// Facts about a run that a controller needs before the first round.
struct RunFacts {
  double parameter_rms = 0;  ///< root mean square of x_0; 0 if unknown
  VotesOn votes = VotesOn::Gradients;
  StartKind start = StartKind::Random;
  bool continues = false;  ///< x_0 is the job's last good model
};

/// Shares of signs that differ, which the coordinator counts in rotated votes.
struct Mismatches {
  double between_votes = 0.5;   ///< of two voters, on average
  double with_last_step = 0.5;  ///< of the tally
};

/// Figures of a round's votes that the rate is computed from: bounded means over the voters, and
/// the median of the curvatures.
struct RoundStatistics {
  RoundId round;
  double local = 0, cross = 0;  ///< S of equation (1), two estimates; see sign_statistics.hpp
  double loss = 0;              ///< mean training loss
  double margin = 0;            ///< mean vote margin in [0, 1]
  std::size_t voters = 0;       ///< at least 1
  /// Curvature per coordinate along the previous step (agent/trainer/secant.hpp). None if no voter
  /// measured it.
  std::optional<double> curvature = {};
  bool carried = false;  ///< the votes had a carry
  double density = 1;    ///< see median_density()
  /// The curvature of an external model. None unless most voters measured it.
  std::optional<double> trainer_curvature = {};
  bool switching = false;                     ///< one of the rounds that prepare a carry
  std::optional<Mismatches> mismatches = {};  ///< of rotated votes, from their second step on
};

/// Chooses eta_k. Deterministic: the same sequence of statistics gives the same rates, also if the
/// controller was saved and restored in between.
class RateController {
 public:
  /// `dimension` is d, the default of the smoothness L; `rounds` is K, the rounds of the job.
  /// ControllerKind::Paper requires votes on gradients.
  static std::unique_ptr<RateController> create(const RateSpec& spec, std::size_t dimension,
                                                std::uint64_t rounds, const RunFacts& facts = {});
  virtual ~RateController() = default;

  /// The rate of the round that `statistics` describes: finite and at least 0. Must be called once
  /// for each round with voters, in order.
  virtual float rate(const RoundStatistics& statistics) = 0;
  /// The rate of the open round as far as it is known before its votes; 0 if it is not known.
  virtual float planned_rate(RoundId /*round*/) const { return 0; }

  /// The complete state, for restore(), which fails with Corrupt on invalid bytes.
  virtual Bytes state() const = 0;
  virtual Status restore(ByteView state) = 0;
};

}  // namespace signet
