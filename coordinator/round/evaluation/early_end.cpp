#include "coordinator/round/evaluation/early_end.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <span>

namespace signet {

void EarlyEnd::add(std::uint64_t round, double loss, std::uint64_t boards, std::uint64_t every) {
  // The spacing bounds the number of points. Gains are ratios, which a negative loss does not have.
  if (from_ > 0 || !std::isfinite(loss) || loss < 0 ||
      (!points_.empty() && round <= points_.back().round + round / 64))
    return;
  if (!points_.empty() && points_.back().boards != boards) points_.clear();
  points_.push_back({round, boards, loss});
  if (has_stalled()) from_ = round + every;
}

/// Compares the second half of the rounds so far with the quarter before it. A loss that scatters
/// widely shows nothing, so the gain is the upper end of its confidence interval.
bool EarlyEnd::has_stalled() const {
  constexpr std::uint64_t kRoundsMin = 200;  // twice the warm-up of the rate
  constexpr double kGainMax = 0.05;
  const std::uint64_t round = points_.back().round;
  std::array<double, 2> counts{}, sums{};
  double squares = 0;
  for (const Point& point : points_) {
    if (4 * point.round <= round) continue;
    const std::size_t part = 2 * point.round > round ? 1 : 0;
    const double value = std::log(std::max(point.loss, 1e-30));
    ++counts.at(part);
    sums.at(part) += value;
    squares += value * value;
  }
  const double count = counts[0] + counts[1], sum = sums[0] + sums[1];
  if (round < kRoundsMin || counts[0] == 0 || count < 3) return false;
  const double variance = std::max(0.0, squares - sum * sum / count) / (count - 1);
  const double student = 2 + 2.4 / (count - 2);  // about its quantile for 95 %
  return sums[0] / counts[0] - sums[1] / counts[1] +
             student * std::sqrt(variance * (1 / counts[0] + 1 / counts[1])) <
         kGainMax;
}

std::uint64_t EarlyEnd::rounds(std::uint64_t most) const {
  return from_ == 0 ? most : std::min(most, from_ + from_ / 3);
}

double EarlyEnd::rate_share(std::uint64_t round) const {
  if (from_ == 0) return 1;
  return std::clamp(4 - (3 * static_cast<double>(round) + 1.5) / static_cast<double>(from_), 0.0,
                    1.0);
}

Bytes EarlyEnd::state() const {
  std::vector<Point> saved = points_;
  saved.push_back({from_});
  return to_bytes(std::as_bytes(std::span(saved)));
}

Status EarlyEnd::restore(ByteView state) {
  if (state.empty()) return {};
  if (state.size() % sizeof(Point) != 0)
    return Error{ErrorKind::Corrupt, "the saved progress of the run cannot be read"};
  points_.resize(state.size() / sizeof(Point));
  std::memcpy(points_.data(), state.data(), state.size());
  from_ = points_.back().round;
  points_.pop_back();
  return {};
}

}  // namespace signet
