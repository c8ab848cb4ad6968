#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "agent/trainer/side_by_side.hpp"
#include "agent/trainer/workspace.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/privacy/secret_random.hpp"

namespace signet {

class Dataset;

/// The sum of clipped gradients with noise, in units of the noise.
struct PrivateGradient {
  std::span<float> values;  ///< in the workspace

  // These are exact, and must not leave the board.
  std::size_t samples = 0;
  double loss = 0;      ///< mean over the samples; 0 without any
  std::string problem;  ///< why some samples could not be read; "" if all could
};

/// The data of a board, as a private gradient sees them.
struct PrivateData {
  const Dataset* samples;  ///< null: there are none
  const Normalisation& normalisation;
};

/// Applies `mechanism` once; the caller must have charged it. The values are always finite: a
/// sample without a finite gradient counts as 0. `model` is that of the workspace.
PrivateGradient private_gradient(Mechanism mechanism, const ModelSpec& model,
                                 std::span<const float> parameters, const PrivateData& data,
                                 SecretRandom& random, Workspace& space, const SideBySide& parts);

/// The mean square of a private gradient, rounded to 12 bits. Noise alone gives about 1.
double coarse_mean_square(std::span<const float> values);

/// With fewer samples on each of `agents` boards, the noise of a run outweighs its gradients.
/// `dimension` is the number of trained parameters.
std::size_t samples_needed(const PrivacyPlan& plan, std::size_t dimension, std::size_t agents);

}  // namespace signet
