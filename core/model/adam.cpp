#include "core/model/adam.hpp"

#include <cmath>

#include <Eigen/Core>

namespace signet {
namespace {

constexpr float kAdamBeta1 = 0.9F, kAdamEpsilon = 1e-8F;

}  // namespace

void Adam::begin_step(double rate) {
  power1_ *= double{kAdamBeta1};
  power2_ *= double{beta2_};
  rate_ = static_cast<float>(rate * std::sqrt(1 - power2_) / (1 - power1_));
}

void Adam::update(std::size_t first, std::span<const float> gradient, std::span<float> x) {
  const Eigen::Index size = std::ssize(x);
  const Eigen::Map<const Eigen::ArrayXf> g(gradient.data(), size);
  Eigen::Map<Eigen::ArrayXf> mean(mean_.data() + first, size), square(square_.data() + first, size);
  mean += (1 - kAdamBeta1) * (g - mean);
  square += (1 - beta2_) * (g * g - square);
  // Eigen's own root is an estimate for aligned values and exact for the others, so that results
  // would depend on addresses. The compiler vectorises this one.
  const auto root = [](float value) { return std::sqrt(value); };
  Eigen::Map<Eigen::ArrayXf>(x.data(), size) -=
      rate_ * mean / (square.unaryExpr(root) + kAdamEpsilon);
}

}  // namespace signet
