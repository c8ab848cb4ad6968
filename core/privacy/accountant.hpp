#pragma once

#include <cstdint>
#include <vector>

namespace signet {

/// One private gradient: each sample is drawn with the probability `sample_rate`, the gradients of
/// the drawn ones are clipped to the norm 1 and summed, and each coordinate gets Gaussian noise
/// with the deviation `noise`.
struct Mechanism {
  double sample_rate = 1;  ///< above 0, at most 1
  double noise = 1;        ///< kNoiseMin to kNoiseMax

  auto operator<=>(const Mechanism&) const = default;
};

inline constexpr double kNoiseMin = 0.1, kNoiseMax = 1e7;

/// The privacy loss of a sequence of mechanisms, for adding or removing one sample: its Renyi
/// divergences of about 160 orders (Mironov, Talwar and Zhang, arXiv:1908.10530).
class PrivacyLoss {
 public:
  /// No loss.
  PrivacyLoss();
  /// The loss of one use. Takes about a millisecond.
  explicit PrivacyLoss(Mechanism mechanism);

  /// This loss, followed by `times` the other one.
  PrivacyLoss plus(const PrivacyLoss& other, std::uint64_t times) const;
  /// The sequence is (epsilon, delta)-private, by Theorem 21 of Balle et al., arXiv:1905.09982.
  /// `delta` must be between 0 and 1.
  double epsilon(double delta) const;

 private:
  std::vector<double> divergences_;  // one for each order
};

/// The Renyi divergence of one use, for an order above 1.
double renyi_divergence(Mechanism mechanism, double order);

/// The least noise, rounded up to four digits, with which `votes` uses stay within `epsilon`. It is
/// kNoiseMax if no noise suffices.
double noise_for(double epsilon, double delta, double sample_rate, std::uint64_t votes);

}  // namespace signet
