#include "core/optim/sign_statistics.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"

namespace signet {

namespace {

// Floats are added in blocks, to keep the precision of a million small terms, and in a fixed order,
// so that every build gives the same sum.
constexpr std::size_t kSumBlock = 256, kLanes = 8;
constexpr std::size_t kHalfMax = 1024;

/// Calls before(begin, end) for each block, then adds its terms.
template <typename Term, typename Before>
double blocked_sum(std::size_t count, Term term, Before before) {
  double sum = 0;
  for (std::size_t at = 0; at < count; at += kSumBlock) {
    float lanes[kLanes] = {};
    const std::size_t end = std::min(count, at + kSumBlock);
    before(at, end);
    for (std::size_t i = at; i + kLanes <= end; i += kLanes)
      for (std::size_t l = 0; l < kLanes; ++l) lanes[l] += term(i + l);
    for (std::size_t i = end - (end - at) % kLanes; i < end; ++i) lanes[0] += term(i);
    for (const float lane : lanes) sum += static_cast<double>(lane);
  }
  return sum;
}

template <typename Term>
double blocked_sum(std::size_t count, Term term) {
  return blocked_sum(count, term, [](std::size_t, std::size_t) {});
}

// Bits of a float: without the sign, infinity has this value, and NaNs larger ones.
constexpr std::uint32_t kInfinity = 0x7f800000, kWithoutSign = 0x7fffffff;

/// Scales x, [count], and returns the largest bit pattern of its values without the sign.
std::uint32_t scale_block(float* x, float scale, std::size_t count) {
  std::uint32_t largest = 0;
  for (std::size_t i = 0; i < count; ++i) {
    x[i] *= scale;
    largest = std::max(largest, std::bit_cast<std::uint32_t>(x[i]) & kWithoutSign);
  }
  return largest;
}

/// Adds g to `sum`, and its signs to `signs`, [count]. With __restrict the compiler can vectorise:
/// otherwise, storing a byte could change any other variable.
void add_block(const float* __restrict g, float* __restrict sum, std::int8_t* __restrict signs,
               std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) {
    sum[i] += g[i];
    signs[i] = static_cast<std::int8_t>(signs[i] + (g[i] > 0.0F ? 1 : 0) - (g[i] < 0.0F ? 1 : 0));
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
/// blocked_sum() does: to the same ones for any pieces. Entries from `last` on belong to the first.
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
  std::ranges::fill(gradient_, 0.0F);
  std::ranges::fill(signs_, std::int8_t{0});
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
    const std::size_t end = std::min(dimension, (added_ / kSumBlock + 1) * kSumBlock);
    const std::size_t size = std::min(piece.size(), end - added_);
    add_block(piece.data(), &gradient_[added_], &signs_[added_], size);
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
  dot_signs_ = blocked_sum(
      gradient_.size(),
      [this](std::size_t i) { return gradient_[i] * static_cast<float>(signs_[i]); },
      [&](std::size_t at, std::size_t end) {
        largest = std::max(largest, scale_block(&gradient_[at], scale, end - at));
      });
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
