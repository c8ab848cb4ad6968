#include "core/data/trivial_regression.hpp"

#include <algorithm>
#include <cmath>
#include <variant>

namespace signet {
namespace trivial_detail {

/// Adds the squared errors of one target: first that of its mean, then that of each last value.
template <typename T>
void add_errors(double target, double mean, std::span<const T> last, std::vector<double>& sums) {
  const auto square = [&](double answer) { return (target - answer) * (target - answer); };
  sums[0] += square(mean);
  for (std::size_t c = 0; c < last.size(); ++c) {
    const auto value = static_cast<double>(last[c]);
    sums[1 + c] += square(std::isnan(value) ? mean : value);
  }
}

}  // namespace trivial_detail

std::optional<TrivialRegression> trivial_regression(const Dataset& data,
                                                    std::span<const std::uint32_t> samples) {
  const std::size_t targets = data.targets_count();
  if (targets == 0) return std::nullopt;
  const std::size_t count = samples.empty() ? data.size() : samples.size();
  const auto sample = [&](std::size_t i) { return samples.empty() ? i : std::size_t{samples[i]}; };
  const auto target = [&](std::size_t i, std::size_t t) {
    return double{data.targets()[sample(i) * targets + t]};
  };
  std::vector<double> means(targets);
  for (std::size_t i = 0; i < count; ++i)
    for (std::size_t t = 0; t < targets; ++t) means[t] += target(i, t);
  for (double& mean : means) mean /= static_cast<double>(count);

  const Dataset* rows = data.window_rows();
  const std::size_t columns = rows != nullptr ? data.columns_count() : 0;
  std::vector<std::vector<double>> sums(targets, std::vector<double>(1 + columns));
  RowBuffer buffer;
  for (std::size_t i = 0; i < count; ++i) {
    Result<FeatureView> last = FeatureView();
    if (rows != nullptr) last = rows->rows().read(data.last_row(sample(i)), 1, buffer);
    if (!last) return std::nullopt;
    for (std::size_t t = 0; t < targets; ++t)
      std::visit(
          [&](auto row) { trivial_detail::add_errors(target(i, t), means[t], row, sums[t]); },
          *last);
  }
  TrivialRegression best;
  for (const std::vector<double>& errors : sums) {
    const auto least = static_cast<std::size_t>(std::ranges::min_element(errors) - errors.begin());
    best.columns.push_back(least > 0 ? std::optional(least - 1) : std::nullopt);
    best.loss += errors[least] / static_cast<double>(count) / static_cast<double>(targets);
  }
  return best;
}

}  // namespace signet
