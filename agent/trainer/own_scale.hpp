#pragma once

// A forecast's network learns at the size of the fleet's large sites. It answers inputs such as the
// weather, which are equally large everywhere, with changes that swamp those of a small site. Such
// a board therefore adapts the network to its values in its own scale. The result is folded into
// the first and the last layer, so that the model keeps the fleet's normalisation.

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "core/data/batch.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"

namespace signet {

/// True for a forecast of changes whose first and last layers are dense, and are adapted.
bool may_use_own_scale(const Job& job);

/// The means and deviations of a board's normalised inputs and targets.
class OwnScale {
 public:
  /// None unless a target of the normalised `samples` varies far less than in the fleet. No input
  /// is magnified more than that target, so that none acts more strongly than in the shared model.
  static std::optional<OwnScale> of_small_site(const BatchView& samples);

  /// Converts a normalised batch to this scale.
  void apply(Batch& batch) const;
  /// Converts the parameters of a network for batches in this scale into those that give the same
  /// answers for normalised batches. `blocks` are those of a job that may_use_own_scale().
  void fold(std::span<const ParameterBlock> blocks, std::span<float> parameters) const;

 private:
  struct Column {
    float mean = 0, deviation = 1;
  };

  static std::vector<Column> columns_of(std::span<const float> values, std::size_t rows);
  static void standardise(std::span<const Column> columns, std::span<float> values);

  std::vector<Column> inputs_, targets_;
};

}  // namespace signet
