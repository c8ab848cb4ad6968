#pragma once

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "agent/trainer/batch_spread.hpp"
#include "agent/trainer/side_by_side.hpp"
#include "agent/trainer/workspace.hpp"
#include "core/data/summary.hpp"

namespace signet {

class Dataset;

/// The gradient of a batch is scale * values.
struct StepGradient {
  std::span<float> values;
  double scale = 1;
  double squares = 0;  ///< of the values
  double loss = 0;
  double spread = 0;    ///< see BatchSpread; 0 unless it is measured
  std::string problem;  ///< why data could not be read; "" if there was no problem

  double length() const { return scale * std::sqrt(squares); }
  /// Adds share * part, if there is a part. After the last one, also sums the squares while each
  /// block is in the cache.
  void add(double share, std::span<const float> part, bool is_last);
};

/// Gradients of whole batches, whose parts are computed side by side. Other threads wait while one
/// adds a part, so that the first part is computed in the memory of the sum.
class BatchGradient {
 public:
  /// `space` must have room for the threads of `side`, or for as many as there are parts.
  BatchGradient(const Dataset& data, const Normalisation& normalisation, std::size_t parts,
                Workspace& space, const SideBySide& side);

  void measure_by(const BatchSpread& spread) { spread_ = &spread; }
  /// The values are valid until the next call.
  StepGradient compute(std::span<const std::size_t> drawn, std::span<const float> x,
                       std::uint64_t seed);

 private:
  const Dataset& data_;
  const Normalisation& normalisation_;
  std::size_t parts_;
  Workspace& space_;
  const SideBySide& side_;
  const BatchSpread* spread_ = nullptr;  // null: not measured
  std::vector<float> sum_;               // of the parts; empty if there is only one
};

}  // namespace signet
