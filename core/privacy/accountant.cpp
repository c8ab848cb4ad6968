#include "core/privacy/accountant.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <limits>
#include <numbers>

namespace signet {

namespace {

/// Large losses have their best bound at low orders, small ones at high orders.
const std::vector<double>& orders() {
  static const std::vector<double> all = [] {
    std::vector<double> list;
    for (int tenths = 11; tenths < 110; ++tenths) list.push_back(tenths / 10.0);
    for (int order = 11; order < 64; ++order) list.push_back(order);
    list.insert(list.end(), {64, 80, 96, 128, 192, 256, 384, 512, 1024});
    return list;
  }();
  return all;
}

/// log(exp(a) + exp(b)) without an overflow.
double log_add(double a, double b) {
  return std::max(a, b) + std::log1p(std::exp(-std::abs(a - b)));
}

}  // namespace

// The logarithm of E[(1 - q + q exp((2 z - 1) / (2 s^2)))^order] over z ~ N(0, s^2), divided by
// order - 1. The integrand is analytic up to pi s^2 from the real axis, so that the trapezoidal
// rule with this step is exact up to rounding.
double renyi_divergence(Mechanism mechanism, double order) {
  const auto [q, s] = mechanism;
  if (q >= 1) return order / (2 * s * s);
  constexpr double kTail = 12;  // deviations
  const double step = std::min(s, s * s) / 2;
  const auto points = static_cast<std::size_t>((order + 2 * kTail * s) / step) + 1;
  const double log_without = std::log1p(-q), log_with = std::log(q);
  std::vector<double> terms(points);
  for (std::size_t i = 0; i < points; ++i) {
    const double z = static_cast<double>(i) * step - kTail * s;
    terms[i] =
        order * log_add(log_without, log_with + (2 * z - 1) / (2 * s * s)) - z * z / (2 * s * s);
  }
  const double largest = std::ranges::max(terms);
  double sum = 0;
  for (const double term : terms) sum += std::exp(term - largest);
  const double weight = step / (s * std::sqrt(2 * std::numbers::pi));
  return std::max(0.0, (largest + std::log(sum * weight)) / (order - 1));
}

PrivacyLoss::PrivacyLoss() : divergences_(orders().size()) {}

PrivacyLoss::PrivacyLoss(Mechanism mechanism) {
  for (const double order : orders()) divergences_.push_back(renyi_divergence(mechanism, order));
}

PrivacyLoss PrivacyLoss::plus(const PrivacyLoss& other, std::uint64_t times) const {
  PrivacyLoss sum = *this;
  for (std::size_t i = 0; i < divergences_.size(); ++i)
    sum.divergences_[i] += static_cast<double>(times) * other.divergences_[i];
  return sum;
}

double PrivacyLoss::epsilon(double delta) const {
  if (divergences_.back() == 0) return 0;
  double least = std::numeric_limits<double>::infinity();
  for (std::size_t i = 0; i < divergences_.size(); ++i) {
    const double order = orders()[i];
    least = std::min(
        least, divergences_[i] + std::log1p(-1 / order) - std::log(delta * order) / (order - 1));
  }
  return std::max(least, 0.0);
}

double noise_for(double epsilon, double delta, double sample_rate, std::uint64_t votes) {
  double low = kNoiseMin, high = kNoiseMax;
  while (high > 1.0001 * low) {
    const double middle = std::sqrt(low * high);
    const PrivacyLoss loss = PrivacyLoss().plus(PrivacyLoss({sample_rate, middle}), votes);
    (loss.epsilon(delta) <= epsilon ? high : low) = middle;
  }
  const double scale = std::pow(10.0, 3 - std::floor(std::log10(high)));
  return std::min(std::ceil(high * scale) / scale, kNoiseMax);
}

}  // namespace signet
