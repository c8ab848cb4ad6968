#include "coordinator/page/learning.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>

namespace signet {

namespace {

// With fewer rounds, the differences between batches exceed the progress.
constexpr std::uint64_t kRoundsMin = 20;
// Number of parts of the run that are compared.
constexpr std::size_t kParts = 10;
// Relative change of the loss that exceeds noise.
constexpr double kNoise = 0.01;

/// Means over equal parts, for points with a loss.
std::array<double, kParts> means_of_parts(const std::vector<double>& losses) {
  std::array<double, kParts> means{};
  for (std::size_t part = 0; part < kParts; ++part) {
    const std::size_t from = part * losses.size() / kParts;
    const std::size_t to = std::max(from + 1, (part + 1) * losses.size() / kParts);
    double sum = 0;
    for (std::size_t i = from; i < to; ++i) sum += losses[i];
    means[part] = sum / static_cast<double>(to - from);
  }
  return means;
}

std::string number(double value) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.3g", value);
  return text.data();
}

}  // namespace

const char* to_string(Learning learning) {
  switch (learning) {
    case Learning::Unknown: return "unknown";
    case Learning::Improves: return "improves";
    case Learning::Level: return "level";
    case Learning::Fails: return "fails";
  }
  return "?";
}

LearningVerdict learning_of(const RoundHistory& history) {
  std::vector<double> losses;
  std::uint64_t rounds = 0;
  for (const HistoryPoint& point : history.points()) {
    if (std::isnan(point.train_loss)) continue;
    losses.push_back(point.train_loss);
    rounds += point.count;
  }
  if (rounds < kRoundsMin || losses.size() < kParts)
    return {Learning::Unknown,
            "this needs at least " + std::to_string(kRoundsMin) + " rounds with votes"};
  const auto means = means_of_parts(losses);
  const double start = history.first_loss(), end = means.back(), before = means[kParts - 2];
  const double best = *std::min_element(means.begin(), means.end());
  const double margin = kNoise * std::abs(start);
  const std::string change = "from " + number(start) + " to " + number(end);
  // The few first rounds scatter more than the mean of a part.
  const bool has_fallen =
      end < start - 10 * margin || end < std::min(start, means.front()) - margin;
  if (!has_fallen)
    return {Learning::Fails,
            "the training loss has not fallen (" + change +
                "): check the labels, and run `signet agents` to look for problems on the boards"};
  if (end > best + (start - best) / 2)
    return {Learning::Fails,
            "the training loss has risen again, from " + number(best) + " to " + number(end)};
  if (end > before - kNoise * std::abs(before))
    return {Learning::Level, "the training loss fell " + change + " and changes little now"};
  return {Learning::Improves, "the training loss fell " + change};
}

}  // namespace signet
