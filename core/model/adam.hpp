#pragma once

#include <cstddef>
#include <span>
#include <vector>

namespace signet {

/// Kingma and Ba (2015), in the order of computation at the end of their section 2. Boards adapt
/// their models with it, and simulations compare the votes with it.
class Adam {
 public:
  /// `beta2` is the memory of the squared gradients.
  Adam(std::size_t size, float beta2) : beta2_(beta2), mean_(size), square_(size) {}

  void begin_step(double rate);

  /// Updates `x`, which are the optimised values from number `first` on.
  void update(std::size_t first, std::span<const float> gradient, std::span<float> x);

 private:
  float beta2_;
  std::vector<float> mean_, square_;
  double power1_ = 1, power2_ = 1;
  float rate_ = 0;
};

}  // namespace signet
