#include "core/model/losses.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

/// Subtracts its maximum from each row, which prevents an overflow of exp(). A NaN stays, and later
/// spreads through the sum of its row.
void subtract_maxima(Eigen::Map<Matrix>& Z) {
  for (auto row : Z.rowwise()) row.array() -= row.maxCoeff();
}

bool is_hit(const float* row, std::size_t classes, std::size_t label) {
  for (std::size_t i = 0; i < classes; ++i) {
    const bool beaten = i < label ? row[i] < row[label] : row[i] <= row[label];
    if (!beaten) return false;
  }
  return true;
}

}  // namespace

double softmax_cross_entropy(std::span<const float> outputs, std::span<const std::int32_t> labels,
                             float scale, std::span<float> gradient,
                             std::span<const float> offsets) {
  const std::size_t samples = labels.size(), classes = outputs.size() / samples;
  SIGNET_CHECK(gradient.size() == outputs.size(), "one gradient for each output");
  // With Z = Y - max(Y), the loss is log(sum(exp(Z))) - Z[label], and dY = softmax(Z) - 1 at the
  // label.
  const auto label = as_array(labels);
  auto Z = as_matrix(gradient, samples, classes);
  Z = as_matrix(outputs, samples, classes);
  SIGNET_CHECK(offsets.empty() || offsets.size() == classes, "an offset for each class");
  if (!offsets.empty()) Z.rowwise() += as_row(offsets);
  subtract_maxima(Z);
  double loss = 0;
  for (Index i = 0; i < Z.rows(); ++i) loss -= double{Z(i, label[i])};
  apply_in_blocks(gradient, gradient, [](const auto& z) { return z.exp(); });
  for (Index i = 0; i < Z.rows(); ++i) {
    const double sum = Z.row(i).cast<double>().sum();
    loss += std::log(sum);
    Z.row(i) *= static_cast<float>(double{scale} / sum);
    Z(i, label[i]) -= scale;
  }
  return loss;
}

std::vector<float> balancing_offsets(std::span<const std::uint64_t> class_sizes) {
  const auto most = static_cast<double>(std::ranges::max(class_sizes));
  std::vector<float> offsets(class_sizes.size());
  for (std::size_t c = 0; c < offsets.size(); ++c)
    if (const auto size = static_cast<double>(class_sizes[c]); size > 0)
      offsets[c] = static_cast<float>(std::round(8 * std::log(size / most)) / 16);
  return offsets;
}

void softmax(std::span<float> outputs, std::size_t classes) {
  auto Z = as_matrix(outputs, outputs.size() / classes, classes);
  subtract_maxima(Z);
  // Users read these values, and Eigen's exp() never falls below 3e-39.
  Z = Z.unaryExpr([](float z) { return std::exp(z); });
  for (auto row : Z.rowwise()) row = (row.cast<double>() / row.cast<double>().sum()).cast<float>();
}

double squared_error(std::span<const float> outputs, std::span<const float> targets,
                     std::size_t outputs_count, float scale, std::span<float> gradient,
                     std::span<const float> units) {
  SIGNET_CHECK(targets.size() == outputs.size(), "one target for each output");
  SIGNET_CHECK(gradient.size() == outputs.size(), "one gradient for each output");
  SIGNET_CHECK(units.empty() || units.size() == outputs_count, "a unit for each output");
  const std::size_t samples = outputs.size() / outputs_count;
  auto E = as_matrix(gradient, samples, outputs_count);
  E = as_matrix(outputs, samples, outputs_count) - as_matrix(targets, samples, outputs_count);
  const double sum =
      units.empty() ? E.cast<double>().squaredNorm()
                    : (E.cast<double>() * as_row(units).cast<double>().asDiagonal()).squaredNorm();
  E *= 2 * scale / static_cast<float>(outputs_count);
  return sum / static_cast<double>(outputs_count);
}

double absolute_error(std::span<const float> outputs, std::span<const float> targets,
                      std::size_t outputs_count, std::span<const float> units) {
  SIGNET_CHECK(targets.size() == outputs.size(), "one target for each output");
  double sum = 0;
  for (std::size_t i = 0; i < outputs.size(); ++i)
    sum += std::abs(double{outputs[i]} - double{targets[i]}) *
           (units.empty() ? 1 : double{units[i % outputs_count]});
  return sum / static_cast<double>(outputs_count);
}

void absolute_error_gradient(std::span<const float> outputs, std::span<const float> targets,
                             std::size_t outputs_count, float scale, std::span<float> gradient) {
  SIGNET_CHECK(targets.size() == outputs.size(), "one target for each output");
  SIGNET_CHECK(gradient.size() == outputs.size(), "one gradient for each output");
  const float size = scale / static_cast<float>(outputs_count);
  for (std::size_t i = 0; i < outputs.size(); ++i) {
    const float error = outputs[i] - targets[i];
    gradient[i] = error > 0 ? size : error < 0 ? -size : error;  // 0 and NaN stay
  }
}

void largest_outputs(std::span<const float> outputs, std::span<std::int32_t> found) {
  const std::size_t classes = found.empty() ? 0 : outputs.size() / found.size();
  for (std::size_t sample = 0; sample < found.size(); ++sample) {
    const auto row = outputs.subspan(sample * classes, classes);
    const bool known = std::ranges::none_of(row, [](float value) { return std::isnan(value); });
    const auto largest = std::ranges::max_element(row) - row.begin();
    found[sample] = known ? static_cast<std::int32_t>(largest) : -1;
  }
}

std::size_t count_hits(std::span<const float> outputs, std::span<const std::int32_t> labels) {
  const std::size_t classes = outputs.size() / labels.size();
  std::size_t hits = 0;
  for (std::size_t sample = 0; sample < labels.size(); ++sample) {
    const float* row = outputs.data() + sample * classes;
    hits += is_hit(row, classes, static_cast<std::size_t>(labels[sample])) ? 1 : 0;
  }
  return hits;
}

}  // namespace signet
