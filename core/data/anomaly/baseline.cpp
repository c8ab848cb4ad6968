#include "core/data/anomaly/baseline.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include <Eigen/Cholesky>

#include "core/base/check.hpp"

namespace signet {
namespace baseline_detail {

using Square = Eigen::Matrix<double, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;

/// Added to the variance of each scaled input, so that equal or constant inputs have an inverse.
constexpr double kRidge = 0.05;

void add_to(std::vector<double>& sums, const std::vector<double>& more) {
  std::ranges::transform(sums, more, sums.begin(), std::plus());
}

/// Scales factors whose term has this mean. A term that is nearly 0 is not enlarged, or the
/// smallest change of a constant signal would be an anomaly.
std::vector<float> weighted(const std::vector<double>& factors, double term_mean) {
  const double weight = 1 / std::sqrt(2 * std::max(1.0, term_mean));
  std::vector<float> scaled;
  scaled.reserve(factors.size());
  for (const double factor : factors) scaled.push_back(static_cast<float>(factor * weight));
  return scaled;
}

}  // namespace baseline_detail

double Baseline::score(std::span<const float> inputs, std::span<const float> outputs,
                       std::span<double> parts) const {
  const std::vector<float> unusual = day.unusual(inputs, outputs);
  inputs = std::span(unusual).first(inputs.size());
  outputs = std::span(unusual).last(outputs.size());
  double sum = 0;
  const auto away = [&](std::size_t i) { return double{inputs[i]} - double{mean[i]}; };
  std::ranges::fill(parts, 0);
  const float* row = whitening.data();
  for (const std::vector<std::size_t>& block : blocks)
    for (std::size_t rows = 0; rows < block.size(); ++rows, row += block.size()) {
      double white = 0;
      for (std::size_t i = 0; i < block.size(); ++i) white += double{row[i]} * away(block[i]);
      for (std::size_t i = 0; i < block.size(); ++i) parts[block[i]] += double{row[i]} * white;
      sum += white * white;
    }
  for (std::size_t i = 0; i < mean.size(); ++i) {
    parts[i] *= away(i);
    const double error =
        (double{outputs[i]} - double{inputs[i]} - double{error_mean[i]}) * double{error_scale[i]};
    sum += error * error;
  }
  return sum;
}

std::size_t entries_count(const InputBlocks& blocks) {
  std::size_t count = 0;
  for (const std::vector<std::size_t>& block : blocks) count += block.size() * block.size();
  return count;
}

BaselineSums::BaselineSums(std::size_t inputs, InputBlocks blocks)
    : blocks_(std::move(blocks)),
      inputs_(inputs),
      products_(entries_count(blocks_)),
      errors_(inputs),
      error_squares_(inputs) {}

void BaselineSums::add(std::span<const float> inputs, std::span<const float> outputs) {
  const auto is_finite = [](float value) { return std::isfinite(value); };
  if (!std::ranges::all_of(inputs, is_finite) || !std::ranges::all_of(outputs, is_finite)) return;
  ++samples_;
  for (std::size_t i = 0; i < inputs_.size(); ++i) {
    const double error = double{outputs[i]} - double{inputs[i]};
    inputs_[i] += double{inputs[i]};
    errors_[i] += error;
    error_squares_[i] += error * error;
  }
  auto product = products_.begin();
  for (const std::vector<std::size_t>& block : blocks_)
    for (const std::size_t a : block)
      for (const std::size_t b : block) *product++ += double{inputs[a]} * double{inputs[b]};
}

void BaselineSums::add(const BaselineSums& other) {
  using baseline_detail::add_to;
  samples_ += other.samples_;
  add_to(inputs_, other.inputs_);
  add_to(products_, other.products_);
  add_to(errors_, other.errors_);
  add_to(error_squares_, other.error_squares_);
}

Baseline BaselineSums::baseline(std::span<const double> floors) const {
  using baseline_detail::Square;
  SIGNET_CHECK(samples_ > 0 && floors.size() == inputs_.size(), "samples, and a floor per input");
  const auto count = static_cast<double>(samples_), width = static_cast<double>(inputs_.size());
  std::vector<double> whitening, scales(inputs_.size());
  double distance = 0, error = 0;  // the means of both terms
  std::size_t entry = 0;
  for (const std::vector<std::size_t>& block : blocks_) {
    const auto n = static_cast<Eigen::Index>(block.size());
    Square covariance(n, n);
    double* value = covariance.data();
    for (const std::size_t a : block)
      for (const std::size_t b : block)
        *value++ = products_[entry++] / count - inputs_[a] / count * (inputs_[b] / count);
    Square widened = covariance;
    for (Eigen::Index i = 0; i < n; ++i) {
      const std::size_t input = block[static_cast<std::size_t>(i)];
      scales[input] = std::max(floors[input], std::sqrt(std::max(0.0, covariance(i, i))));
      widened(i, i) += baseline_detail::kRidge * scales[input] * scales[input];
    }
    const Square inverse = widened.llt().matrixL().solve(Square::Identity(n, n));
    whitening.insert(whitening.end(), inverse.data(), inverse.data() + inverse.size());
    // The trace of inverse * covariance * inverse^T, which is n for the widened covariance.
    for (Eigen::Index i = 0; i < n; ++i)
      distance += 1 - (widened(i, i) - covariance(i, i)) * inverse.col(i).squaredNorm();
  }
  Baseline found{.blocks = blocks_};
  for (std::size_t i = 0; i < inputs_.size(); ++i) {
    const double error_mean = errors_[i] / count;
    found.mean.push_back(static_cast<float>(inputs_[i] / count));
    found.error_mean.push_back(static_cast<float>(error_mean));
    scales[i] = 1 / (scales[i] * std::sqrt(width));
    error += (error_squares_[i] / count - error_mean * error_mean) * scales[i] * scales[i];
  }
  found.whitening = baseline_detail::weighted(whitening, distance);
  found.error_scale = baseline_detail::weighted(scales, error);
  return found;
}

}  // namespace signet
