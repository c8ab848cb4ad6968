#include "core/data/anomaly/baseline.hpp"

#include <algorithm>
#include <array>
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

/// Whitens `away` with `Rows` rows of a square matrix. Adds the squares of the results to `sum`,
/// and the rows times their results to `parts`. Several rows at once are faster, and round alike.
template <std::size_t Rows>
void add_whitened(const float* rows, std::span<const double> away, double* __restrict parts,
                  double& sum) {
  const std::size_t size = away.size();
  std::array<double, Rows> white{};
  for (std::size_t i = 0; i < size; ++i)
    for (std::size_t row = 0; row < Rows; ++row)
      white[row] += double{rows[row * size + i]} * away[i];
  for (std::size_t i = 0; i < size; ++i)
    for (std::size_t row = 0; row < Rows; ++row)
      parts[i] += double{rows[row * size + i]} * white[row];
  for (const double each : white) sum += each * each;
}

}  // namespace baseline_detail

double Baseline::score(std::span<const float> inputs, std::span<const float> outputs,
                       std::span<double> parts) const {
  const std::vector<float> unusual = day.unusual(inputs, outputs);
  inputs = std::span(unusual).first(inputs.size());
  outputs = std::span(unusual).last(outputs.size());
  double sum = 0;
  std::vector<double> memory(2 * mean.size());
  const float* matrix = whitening.data();
  for (const std::vector<std::size_t>& block : blocks) {
    constexpr std::size_t kRows = 4;
    const std::size_t size = block.size();
    const std::span away = std::span(memory).first(size), own = std::span(memory).last(size);
    for (std::size_t i = 0; i < size; ++i)
      away[i] = double{inputs[block[i]]} - double{mean[block[i]]};
    std::ranges::fill(own, 0);
    std::size_t row = 0;
    for (; row + kRows <= size; row += kRows)
      baseline_detail::add_whitened<kRows>(matrix + row * size, away, own.data(), sum);
    for (; row < size; ++row)
      baseline_detail::add_whitened<1>(matrix + row * size, away, own.data(), sum);
    for (std::size_t i = 0; i < size; ++i) parts[block[i]] = own[i] * away[i];
    matrix += size * size;
  }
  for (std::size_t i = 0; i < mean.size(); ++i) {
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
