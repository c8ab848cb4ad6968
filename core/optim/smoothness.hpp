#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/optim/rate_spec.hpp"

namespace signet {

/// Agents measure the curvature along the steps of the rounds 0, 8, 16 and so on, each in the round
/// after it. That costs an additional gradient.
inline constexpr std::uint64_t kSecantEvery = 8;

/// The median of the voters' densities, in (0, 1]. A vote has its density in place of a measured
/// curvature; one without a value in that range counts as dense, so that a minority cannot raise
/// the rate.
double median_density(std::vector<double> curvatures, std::size_t voters);

/// The smoothness L of equation (1). With the secant method, it is d times a moving mean of the
/// measured absolute curvatures, since L bounds both directions (assumption 2 of the paper); before
/// the first measurement, or without that method or a given number, it is d times the density of
/// the gradients; see GradientDensity.
class SmoothnessEstimate {
 public:
  SmoothnessEstimate(const Smoothness& given, std::size_t dimension);

  /// Adds the curvature of a round. None: it was not measured, and nothing changes.
  void add(std::optional<double> curvature);
  double value(double density = 1) const;
  bool is_measured() const { return mean_ > 0; }

  /// Empty unless the secant method is used. restore() fails with Corrupt on bytes of another size.
  Bytes state() const;
  Status restore(ByteView state);

 private:
  bool secant_, by_dimension_;
  double given_;                // L, or d for the secant method
  double seen_ = 0, mean_ = 0;  // number of measurements, and their moving mean
};

}  // namespace signet
