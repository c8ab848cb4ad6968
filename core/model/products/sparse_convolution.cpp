#include "core/model/products/sparse_convolution.hpp"

#include <algorithm>

namespace signet {
namespace {

/// Shorter rows of patches would not fill a vector.
constexpr std::size_t kRunMin = 32;

/// [outer, channels, pixels] to [outer, pixels, channels].
void put_channels_last(const float* from, std::size_t channels, std::size_t pixels, float* to) {
  transpose(from, pixels, channels, pixels, to, channels);
}

}  // namespace

SparseConvolution::SparseConvolution(const Window& window, std::size_t channels_out)
    : window_(window), channels_out_(channels_out) {}

bool SparseConvolution::is_faster(std::size_t values, std::size_t nonzero) const {
  return run() >= kRunMin && nonzero < values / 2;
}

void SparseConvolution::begin(std::span<const float> weight, std::span<float> weight_gradient) {
  const std::size_t patch = window_.patch_size(), kernel = patch / window_.channels;
  weight_gradient_ = weight_gradient;
  image_.resize(window_.image_size() + kReadsBeyond);
  if (weight.empty()) return;
  weight_.resize(channels_out_ * patch + kReadsBeyond);
  for (std::size_t o = 0; o < channels_out_; ++o)
    put_channels_last(&weight[o * patch], window_.channels, kernel, &weight_[o * patch]);
}

void SparseConvolution::add_weight_gradient(const float* image, const float* y_gradient) {
  put_channels_last(image, window_.channels, window_.height * window_.width, image_.data());
  terms_.resize(std::max(terms_.size(), window_.positions() + 1));
  for (std::size_t o = 0; o < channels_out_; ++o) {
    std::size_t count = 0;
    for (std::size_t y = 0; y < window_.out_height; ++y)
      for (std::size_t x = 0; x < window_.out_width; ++x, ++y_gradient) {
        terms_[count] = {static_cast<std::uint32_t>(corner(y, x)), *y_gradient};
        count += *y_gradient != 0 ? 1 : 0;
      }
    for (std::size_t ky = 0; ky < window_.kernel.height; ++ky)
      level_->sum_terms(terms_.data(), count, &image_[ky * row()], run(),
                        &weight_gradient_[o * window_.patch_size() + ky * run()], true);
  }
}

void SparseConvolution::write_image_gradient(const float* y_gradient, float* image_gradient) {
  std::ranges::fill(image_, 0.0F);
  const std::size_t width = window_.out_width, room = channels_out_ + 1;
  terms_.resize(std::max(terms_.size(), width * room));
  for (std::size_t y = 0; y < window_.out_height; ++y) {
    // Collects the terms of each position.
    counts_.assign(width, 0);
    for (std::size_t o = 0; o < channels_out_; ++o) {
      const float* values = y_gradient + o * window_.positions() + y * width;
      const auto offset = static_cast<std::uint32_t>(o * window_.patch_size());
      for (std::size_t x = 0; x < width; ++x) {
        terms_[x * room + counts_[x]] = {offset, values[x]};
        counts_[x] += values[x] != 0 ? 1 : 0;
      }
    }
    for (std::size_t x = 0; x < width; ++x)
      for (std::size_t ky = 0; ky < window_.kernel.height; ++ky)
        level_->sum_terms(&terms_[x * room], counts_[x], &weight_[ky * run()], run(),
                          &image_[corner(y, x) + ky * row()], true);
  }
  const std::size_t pixels = window_.height * window_.width;
  transpose(image_.data(), window_.channels, pixels, window_.channels, image_gradient, pixels);
}

void SparseConvolution::end(std::span<float> weight_gradient) const {
  const std::size_t patch = window_.patch_size(), kernel = patch / window_.channels;
  for (std::size_t o = 0; o < channels_out_; ++o)
    for (std::size_t channel = 0; channel < window_.channels; ++channel)
      for (std::size_t i = 0; i < kernel; ++i)
        weight_gradient[o * patch + channel * kernel + i] +=
            weight_gradient_[o * patch + i * window_.channels + channel];
}

}  // namespace signet
