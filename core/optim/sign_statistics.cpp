#include "core/optim/sign_statistics.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <utility>

#include "core/base/check.hpp"

namespace signet {

namespace {

// Floats are added in blocks, to keep the precision of a million small terms, and in a fixed order,
// so that every build gives the same sum.
constexpr std::size_t kSumBlock = 256, kLanes = 8;
// Blocks that are added side by side. In a single one, each addition waits for the previous one.
constexpr std::size_t kBlocksAtOnce = 4, kStretch = kBlocksAtOnce * kSumBlock;
constexpr std::size_t kHalfMax = 1024;

/// Adds the absolute values of x, or the values themselves, to `sum`; [kStretch].
template <bool Absolute>
void add_stretch(const float* x, double& sum) {
#if defined(__AVX2__)
  constexpr std::size_t kWidth = 8;
#else
  constexpr std::size_t kWidth = 4;
#endif
  using Floats = float __attribute__((vector_size(4 * kWidth)));
  using Bits = std::uint32_t __attribute__((vector_size(4 * kWidth)));
  constexpr std::size_t kVectors = kLanes / kWidth;
  Floats lanes[kBlocksAtOnce][kVectors] = {};
  for (std::size_t i = 0; i < kSumBlock; i += kLanes)
    for (std::size_t block = 0; block < kBlocksAtOnce; ++block)
      for (std::size_t v = 0; v < kVectors; ++v) {
        Bits bits;
        std::memcpy(&bits, x + block * kSumBlock + i + kWidth * v, sizeof bits);
        lanes[block][v] += std::bit_cast<Floats>(Absolute ? bits & 0x7fffffffU : bits);
      }
  for (const auto& block : lanes)
    for (std::size_t l = 0; l < kLanes; ++l)
      sum += static_cast<double>(block[l / kWidth][l % kWidth]);
}

/// Adds the values of x to `sum`, in the same order as add_stretch().
void add_blocks(std::span<const float> x, double& sum) {
  if (x.size() == kStretch) return add_stretch<false>(x.data(), sum);
  for (std::size_t at = 0; at < x.size(); at += kSumBlock) {
    float lanes[kLanes] = {};
    const std::size_t end = std::min(x.size(), at + kSumBlock);
    for (std::size_t i = at; i + kLanes <= end; i += kLanes)
      for (std::size_t l = 0; l < kLanes; ++l) lanes[l] += x[i + l];
    for (std::size_t i = end - (end - at) % kLanes; i < end; ++i) lanes[0] += x[i];
    for (const float lane : lanes) sum += static_cast<double>(lane);
  }
}

// Bits of a float: without the sign, infinity has this value, and NaNs larger ones.
constexpr std::uint32_t kInfinity = 0x7f800000, kWithoutSign = 0x7fffffff;

/// Scales x and writes its products with `signs`, [count]. Returns the largest bit pattern of its
/// values without the sign.
std::uint32_t scale_block(float* __restrict x, float scale, const std::int8_t* __restrict signs,
                          float* __restrict products, std::size_t count) {
  std::uint32_t largest = 0;
  for (std::size_t i = 0; i < count; ++i) {
    x[i] *= scale;
    products[i] = x[i] * static_cast<float>(signs[i]);
    largest = std::max(largest, std::bit_cast<std::uint32_t>(x[i]) & kWithoutSign);
  }
  return largest;
}

/// From the bits, so that 32-bit ARM can use NEON. The sum turns -0 into 0. A NaN gets a sign, but
/// its vote is not sent.
std::int8_t sign_of(float value) {
  return static_cast<std::int8_t>(
      std::min(std::max(std::bit_cast<std::int32_t>(value + 0.0F), -1), 1));
}

/// Adds g to `sum`, and its signs to `signs`, [count]. The first gradient replaces both, which
/// saves a pass that clears them. With __restrict the compiler can vectorise: otherwise, storing a
/// byte could change any other variable.
void add_block(const float* __restrict g, float* __restrict sum, std::int8_t* __restrict signs,
               std::size_t count, bool is_first) {
  if (is_first) {
    for (std::size_t i = 0; i < count; ++i) {
      sum[i] = g[i] + 0.0F;
      signs[i] = sign_of(g[i]);
    }
    return;
  }
  for (std::size_t i = 0; i < count; ++i) {
    sum[i] += g[i];
    signs[i] = static_cast<std::int8_t>(signs[i] + sign_of(g[i]));
  }
}

/// The sum in lanes of the absolute values of whole rows of kLanes entries.
void add_rows(const float* __restrict g, std::size_t rows, std::array<float, kLanes>& lanes) {
  float sums[kLanes];
  for (std::size_t l = 0; l < kLanes; ++l) sums[l] = lanes[l];
  for (std::size_t row = 0; row < rows; ++row, g += kLanes)
    for (std::size_t l = 0; l < kLanes; ++l) sums[l] += std::abs(g[l]);
  for (std::size_t l = 0; l < kLanes; ++l) lanes[l] = sums[l];
}

/// Adds the absolute values of entries first to first + count of a gradient to lanes, as
/// add_blocks() does: to the same ones for any pieces. Entries from `last` on belong to the first.
void add_sizes(const float* g, std::size_t first, std::size_t count, std::size_t last,
               std::array<float, kLanes>& lanes) {
  const std::size_t before = std::min(count, (kLanes - first % kLanes) % kLanes);
  const std::size_t rows = (count - before) / kLanes;
  const auto add_each = [&](std::size_t from, std::size_t end) {
    for (std::size_t i = from; i < end; ++i)
      lanes[first + i < last ? (first + i) % kLanes : 0] += std::abs(g[i]);
  };
  add_each(0, before);
  add_rows(g + before, rows, lanes);
  add_each(before + rows * kLanes, count);
}

}  // namespace

SignStatistics::SignStatistics(std::size_t dimension)
    : gradient_(dimension, 0.0F),
      signs_(dimension, 0),
      // Odd, so that it does not meet the same input in each row of a layer.
      stride_((dimension + kHalfMax - 1) / kHalfMax | 1U) {
  for (auto& half : halves_) half.resize((dimension + stride_ - 1) / stride_);
}

void SignStatistics::add_to_half(std::span<const float> piece) {
  std::vector<float>& half = halves_[count_ % 2];
  for (std::size_t k = (added_ + stride_ - 1) / stride_; k * stride_ < added_ + piece.size(); ++k)
    half[k] += piece[k * stride_ - added_];
}

std::array<std::span<const float>, 2> SignStatistics::halves() const {
  if (count_ < 2) return {};
  return {halves_[0], halves_[1]};
}

void SignStatistics::clear() {
  for (auto& half : halves_) std::ranges::fill(half, 0.0F);
  count_ = 0;
  l1_sum_ = 0;
  added_ = 0;
  l1_ = 0;
  lanes_ = {};
  is_mean_ = false;
}

void SignStatistics::add(std::span<const float> piece) {
  const std::size_t dimension = gradient_.size();
  SIGNET_CHECK(piece.size() <= dimension - added_, "a gradient has the model's dimension");
  SIGNET_CHECK(!is_mean_ && count_ < kMicroBatchesMax,
               "clear() begins a new round; signs are kept in a byte");
  add_to_half(piece);
  while (!piece.empty()) {
    if (added_ % kSumBlock == 0 && piece.size() >= kStretch) {
      add_block(piece.data(), &gradient_[added_], &signs_[added_], kStretch, count_ == 0);
      add_stretch<true>(piece.data(), l1_);
      piece = piece.subspan(kStretch);
      added_ += kStretch;
      continue;
    }
    const std::size_t end = std::min(dimension, (added_ / kSumBlock + 1) * kSumBlock);
    const std::size_t size = std::min(piece.size(), end - added_);
    add_block(piece.data(), &gradient_[added_], &signs_[added_], size, count_ == 0);
    add_sizes(piece.data(), added_, size, end - end % kLanes, lanes_);
    piece = piece.subspan(size);
    added_ += size;
    if (added_ < end) return;
    for (const float lane : std::exchange(lanes_, {})) l1_ += static_cast<double>(lane);
  }
  if (added_ < dimension) return;
  ++count_;
  l1_sum_ += std::exchange(l1_, 0);
  added_ = 0;
}

std::span<float> SignStatistics::mean_gradient() {
  SIGNET_CHECK(count_ > 0, "a mean needs a gradient");
  if (is_mean_) return gradient_;
  const float scale = 1.0F / static_cast<float>(count_);
  std::uint32_t largest = 0;
  dot_signs_ = 0;
  std::array<float, kStretch> products;
  for (std::size_t at = 0; at < gradient_.size(); at += kStretch) {
    const std::size_t size = std::min(kStretch, gradient_.size() - at);
    largest =
        std::max(largest, scale_block(&gradient_[at], scale, &signs_[at], products.data(), size));
    add_blocks(std::span(products).first(size), dot_signs_);
  }
  finite_ = largest < kInfinity;
  is_mean_ = true;
  return gradient_;
}

double SignStatistics::local() const {
  SIGNET_CHECK(is_mean_, "mean_gradient() comes first");
  return dot_signs_ / static_cast<double>(count_);
}

double SignStatistics::cross() const {
  SIGNET_CHECK(is_mean_ && count_ >= 2, "the cross statistic needs two micro-batches");
  const auto m = static_cast<double>(count_);
  return (m * dot_signs_ - l1_sum_) / (m * (m - 1));
}

bool SignStatistics::finite() const {
  SIGNET_CHECK(is_mean_, "mean_gradient() comes first");
  return finite_;
}

}  // namespace signet
