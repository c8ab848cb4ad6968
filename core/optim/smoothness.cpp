#include "core/optim/smoothness.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <variant>

namespace signet {

namespace {

// Length of the moving mean in measurements. At one measurement in eight rounds, this is about as
// long as the memory of MeasuredRate.
constexpr double kMemory = 16;

}  // namespace

double median_density(std::vector<double> curvatures, std::size_t voters) {
  std::erase_if(curvatures, [](double value) { return !(value > 0 && value < 1); });
  std::ranges::sort(curvatures);
  return voters / 2 < curvatures.size() ? curvatures[voters / 2] : 1;
}

SmoothnessEstimate::SmoothnessEstimate(const Smoothness& given, std::size_t dimension)
    : secant_(std::holds_alternative<BySecant>(given)),
      by_dimension_(std::holds_alternative<ByDimension>(given)),
      given_(static_cast<double>(dimension)) {
  if (const double* number = std::get_if<double>(&given)) given_ = *number;
}

void SmoothnessEstimate::add(std::optional<double> curvature) {
  if (!secant_ || !curvature) return;
  seen_ += 1;
  mean_ += (std::abs(*curvature) - mean_) / std::min(seen_, kMemory);
}

double SmoothnessEstimate::value(double density) const {
  if (is_measured()) return given_ * mean_;
  return by_dimension_ || secant_ ? given_ * density : given_;
}

Bytes SmoothnessEstimate::state() const {
  if (!secant_) return {};
  const std::array saved{seen_, mean_};
  return to_bytes(std::as_bytes(std::span(saved)));
}

Status SmoothnessEstimate::restore(ByteView state) {
  std::array<double, 2> saved{};
  if (state.size() != (secant_ ? sizeof saved : 0))
    return Error{ErrorKind::Corrupt,
                 "cannot resume the run: the saved learning-rate state (smoothness estimate) has "
                 "the wrong size"};
  if (!secant_) return {};
  std::memcpy(saved.data(), state.data(), sizeof saved);
  seen_ = saved[0];
  mean_ = saved[1];
  return {};
}

}  // namespace signet
