#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// Limit of the micro-batches in a round, because the sums of their signs are stored in bytes.
inline constexpr std::size_t kMicroBatchesMax = 127;

/// Estimates the sum of equation (1), S = sum_i |g_i| (1 - 2 P[sign(g~_i) != sign(g_i)]), from
/// micro-batches, whose mean is also the gradient for the vote.
///
/// With m micro-batch gradients g_a, their sum G, and T = sum_a sign(g_a):
///   local = <G, T> / m^2
///       The paper's recipe (end of section II-B): sum_i |gbar_i| (1 - 2 phat_i), where phat_i is
///       the share of micro-batches whose sign differs from sign(gbar_i); zeros count half. Biased
///       upwards, because gbar and the signs contain the same noise.
///   cross = (<G, T> - sum_a |g_a|_1) / (m (m - 1))
///       Mean over a of <mean of the other gradients, sign(g_a)>. Unbiased; tends to 0 in pure
///       noise.
///
/// Units: those of the l1 norm of a gradient. Memory: 5 d bytes. Source: Yang et al. 2020, equation
/// (1) and the paragraph after Theorem 4.
class SignStatistics {
 public:
  explicit SignStatistics(std::size_t dimension);

  /// Begins a new round.
  void clear();
  /// Adds a micro-batch gradient, [dimension], whole or in pieces from the first entry to the last;
  /// at most kMicroBatchesMax gradients. The sums do not depend on the pieces.
  void add(std::span<const float> piece);

  std::size_t micro_batches() const { return count_; }
  /// Mean of the micro-batch gradients, [dimension]; needs at least one. After this call, the
  /// functions below are available, also if the caller changes the mean; add() needs clear() first.
  std::span<float> mean_gradient();
  /// These three need mean_gradient(); cross() also needs two micro-batches.
  double local() const;
  double cross() const;
  /// True if all entries of the mean gradient are finite.
  bool finite() const;
  /// The sums of the even and of the odd micro-batch gradients, on up to 1,024 evenly spaced
  /// coordinates. Empty for fewer than two micro-batches.
  std::array<std::span<const float>, 2> halves() const;

 private:
  void add_to_half(std::span<const float> piece);

  std::vector<float> gradient_;     // sum, later the mean
  std::vector<std::int8_t> signs_;  // T
  std::size_t stride_;              // between the coordinates of halves_
  std::array<std::vector<float>, 2> halves_;
  std::size_t count_ = 0;
  double l1_sum_ = 0;
  // Of the gradient whose pieces are being added:
  std::size_t added_ = 0;
  double l1_ = 0;
  std::array<float, 8> lanes_{};  // sums of absolute values in the current block
  // Results of mean_gradient():
  bool is_mean_ = false, finite_ = true;
  double dot_signs_ = 0;  // <mean, T>
};

}  // namespace signet
