#include "core/optim/gradient_density.hpp"

#include <algorithm>

#include "core/base/check.hpp"

namespace signet {

namespace {

constexpr std::size_t kDensityCoordinatesMax = std::size_t{1} << 16U;
constexpr double kDenseShare = 0.25;

}  // namespace

GradientDensity::GradientDensity(std::size_t dimension)
    : dimension_(dimension),
      // Odd, so that it does not meet the same column in each row of a layer.
      stride_((dimension + kDensityCoordinatesMax - 1) / kDensityCoordinatesMax | 1U),
      counts_((dimension + stride_ - 1) / stride_) {}

void GradientDensity::clear() {
  std::ranges::fill(counts_, std::uint8_t{0});
  gradients_ = added_ = 0;
}

void GradientDensity::add(std::span<const float> piece) {
  SIGNET_CHECK(piece.size() <= dimension_ - added_, "a gradient has the model's dimension");
  for (std::size_t k = (added_ + stride_ - 1) / stride_; k * stride_ < added_ + piece.size(); ++k)
    if (piece[k * stride_ - added_] != 0) ++counts_[k];
  added_ += piece.size();
  if (added_ < dimension_) return;
  added_ = 0;
  ++gradients_;
}

std::optional<double> GradientDensity::value(std::size_t samples) const {
  if (gradients_ == 0) return std::nullopt;
  const std::uint64_t all = std::max(samples, gradients_);
  std::uint64_t touched = 0;  // pairs of a sample and a coordinate
  for (const std::uint8_t count : counts_) touched += count == gradients_ ? all : count;
  const double share = static_cast<double>(touched) / static_cast<double>(all * counts_.size());
  if (touched == 0 || share >= kDenseShare) return std::nullopt;
  return share / (1 - (1 / kDenseShare - 1) * share);
}

}  // namespace signet
