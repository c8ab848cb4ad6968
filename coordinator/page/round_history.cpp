#include "coordinator/page/round_history.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace signet {

namespace {

/// Weighted mean of two means; unknown ones are ignored.
double mean_of(double a, std::uint64_t rounds_a, double b, std::uint64_t rounds_b) {
  if (std::isnan(a)) return b;
  if (std::isnan(b)) return a;
  const auto weight_a = static_cast<double>(rounds_a), weight_b = static_cast<double>(rounds_b);
  return (a * weight_a + b * weight_b) / (weight_a + weight_b);
}

HistoryPoint joined(const HistoryPoint& a, const HistoryPoint& b) {
  HistoryPoint both = b;
  both.first = a.first;
  both.count = a.count + b.count;
  both.rate = mean_of(a.rate, a.count, b.rate, b.count);
  both.train_loss = mean_of(a.train_loss, a.count, b.train_loss, b.count);
  both.margin = mean_of(a.margin, a.count, b.margin, b.count);
  both.voters = mean_of(a.voters, a.count, b.voters, b.count);
  both.abstained = a.abstained + b.abstained;
  both.refused = a.refused + b.refused;
  return both;
}

}  // namespace

void RoundHistory::add(const RoundFigures& f) {
  constexpr std::uint32_t kFirstRounds = 10;
  if (first_losses_ < kFirstRounds && !std::isnan(f.train_loss))
    first_loss_ += (f.train_loss - first_loss_) / ++first_losses_;
  const HistoryPoint one{
      f.round.value,    1,           f.rate,    f.train_loss, f.margin, f.elapsed_s,
      double(f.voters), f.abstained, f.refused, f.round.value};
  if (newest_.size() < kNewestMax) {
    newest_.push_back(one);
  } else {
    newest_[oldest_] = one;
    oldest_ = (oldest_ + 1) % kNewestMax;
  }
  while (points_.size() >= kPointsMax && !same_span(points_.back(), one)) {
    per_point_ *= 2;
    for (const HistoryPoint& point : std::exchange(points_, {})) append(point);
  }
  append(one);
}

void RoundHistory::append(const HistoryPoint& point) {
  if (!points_.empty() && same_span(points_.back(), point)) {
    points_.back() = joined(points_.back(), point);
  } else {
    points_.push_back(point);
  }
}

std::vector<HistoryPoint> RoundHistory::newest() const {
  std::vector<HistoryPoint> in_order = newest_;
  std::rotate(in_order.begin(), in_order.begin() + static_cast<std::ptrdiff_t>(oldest_),
              in_order.end());
  return in_order;
}

}  // namespace signet
