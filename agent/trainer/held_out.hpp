#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "agent/trainer/workspace.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/summary.hpp"

namespace signet {

class Dataset;

/// Chooses the held-out samples that results are sent of, so that the difference of two results is
/// never that of a few samples.
class ReportedSamples {
 public:
  /// Removes the others from `held`. Appended samples count in whole groups of kGroupMin. Once
  /// earlier samples have changed, as with data.keep, each change also omits a group at random.
  void choose(const Dataset& data, std::vector<std::uint32_t>& held);

 private:
  std::size_t count_ = 0;     // samples in whole groups at the last call
  std::uint64_t digest_ = 0;  // of their labels and targets
  bool omits_ = false;
};

/// The samples on which the recall of each class is measured: up to 50 from all its rows, evenly
/// spread, in whole groups of kGroupMin. A rare class may have no held-out sample.
std::vector<std::uint32_t> samples_for_recall(const Dataset& data);

/// What a board without held-out samples sends of its result on samples_for_recall(). The other
/// counts repeat the recall, so that earlier coordinators accept the message, and then ignore it.
HoldoutSums recall_alone(HoldoutSums recalled);

/// Judges `parameters` on the samples `held` of `data`. Does not change the workspace's gradient.
/// With LossKind::Reconstruction, it also counts the errors of the samples.
/// Errors: as Network::judge() and Dataset::gather().
HoldoutSums measure_held_out(std::span<const std::uint32_t> held, const Dataset& data,
                             const Normalisation& normalisation, std::span<const float> parameters,
                             LossKind loss, GradientSpace& space);

/// The trivial answer's part of the sums, for all samples that a board reports on.
HoldoutSums measure_trivial(std::span<const std::uint32_t> held, const Dataset& data,
                            const Normalisation& normalisation, LossKind loss);

}  // namespace signet
