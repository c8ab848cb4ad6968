#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <vector>

// Votes with a carry in floats, after docs/voting.md and the constants of the headers that it
// names. This file includes nothing of Signet, so that it cannot share a wrong formula with it.
namespace signet::test::plain {

inline constexpr std::size_t kGroup = 64, kSearchRounds = 6;

using Values = std::vector<float>;
using Flags = std::vector<bool>;

inline std::size_t groups_of(std::size_t parameters) {
  return (parameters + kGroup - 1) / kGroup;
}

/// `samples` are those of all boards, in ascending order.
inline float share_of(float own, const Values& samples) {
  return std::min(1.0F, own / std::min(samples.back(), 32 * samples[samples.size() / 2]));
}

class Units {
 public:
  explicit Units(std::size_t parameters) : exponents_(groups_of(parameters), -10) {}

  float of_group(std::size_t group) const {
    return static_cast<float>(std::exp2(exponents_[group]));
  }

  /// `exceeded`: for each group, whether a board has set its bit.
  void adapt(std::size_t round, const Flags& exceeded) {
    for (std::size_t group = 0; group < exponents_.size(); ++group) {
      if (round < kSearchRounds) {
        exponents_[group] += (exceeded[group] ? 8 : -8) / std::exp2(static_cast<double>(round));
      } else if (exceeded[group]) {
        exponents_[group] += 0.25;
      } else if ((round + group) % 4 == 0) {
        exponents_[group] -= 0.25;
      }
    }
  }

 private:
  std::vector<double> exponents_;
};

/// The bits that a board sends while the units are searched.
inline Flags probe(const Values& gradient, float share, const Units& units) {
  Flags exceeded(groups_of(gradient.size()));
  for (std::size_t i = 0; i < gradient.size(); ++i)
    if (std::abs(share * gradient[i]) > units.of_group(i / kGroup)) exceeded[i / kGroup] = true;
  return exceeded;
}

struct BoardVote {
  Values signs;
  Flags exceeded;
};

class Board {
 public:
  /// The carry begins at half a unit, with these random signs.
  Board(const Values& signs, const Units& units) {
    for (std::size_t i = 0; i < signs.size(); ++i)
      carry_.push_back(signs[i] * units.of_group(i / kGroup) / 2);
  }

  BoardVote vote(const Values& gradient, float share, const Units& units) {
    BoardVote vote{{}, Flags(groups_of(gradient.size()))};
    for (std::size_t i = 0; i < gradient.size(); ++i) {
      const float u = units.of_group(i / kGroup);
      float& c = carry_[i];
      c += share * gradient[i];
      const float s = c > 0 ? 1 : -1;
      c = std::clamp(c - u * s, -16 * u, 16 * u);
      vote.signs.push_back(s);
      if (std::abs(c) > u) vote.exceeded[i / kGroup] = true;
    }
    return vote;
  }

 private:
  Values carry_;
};

class Coordinator {
 public:
  Coordinator(std::size_t parameters, float momentum, const Units& units)
      : momentum_(std::clamp(momentum, 0.8F, 0.95F)), means_(parameters), remainders_(parameters) {
    for (std::size_t group = 0; group < groups_of(parameters); ++group)
      scales_.push_back(units.of_group(group) / 4);
  }

  const Values& means() const { return means_; }

  /// The outcome for these sums of the signs of `voters` boards.
  Values decide(const Values& sums, float voters, const Units& units) {
    Values outcome;
    for (std::size_t i = 0; i < sums.size(); ++i) {
      const float votes = units.of_group(i / kGroup) * sums[i] / scales_[i / kGroup];
      float &m = means_[i], &r = remainders_[i];
      const float before = m;
      m = std::clamp(momentum_ * m + (1 - momentum_) * votes, -8.0F, 8.0F);
      r += (2 * m - before) / 2;
      outcome.push_back(r >= 0 ? 1 : -1);
      r = std::clamp(r - outcome.back(), -1.0F, 1.0F);
    }
    for (std::size_t group = 0; group < scales_.size(); ++group) {
      const float u = units.of_group(group);
      const float scale = scales_[group] * std::sqrt(0.95F + 0.05F * mean_square(group));
      scales_[group] = std::clamp(scale, u / 64, u * voters);
    }
    return outcome;
  }

 private:
  float mean_square(std::size_t group) const {
    const std::size_t begin = group * kGroup, end = std::min(begin + kGroup, means_.size());
    float sum = 0;
    for (std::size_t i = begin; i < end; ++i) sum += means_[i] * means_[i];
    return sum / static_cast<float>(end - begin);
  }

  float momentum_;
  Values means_, remainders_, scales_;
};

/// The controller `guarded`, for a run whose votes have a carry after the search for the units.
struct Rate {
  double parameters, rounds, initial_rms;
  bool has_start;  ///< model.start
  double mean_logarithm = 0, correction = 1;

  /// Call it for each round in turn. `estimates` are the boards' S_k, which are positive during the
  /// search, and within ten times their median.
  double of_round(std::size_t round, const Values& estimates, double loss) {
    const auto k = static_cast<double>(round);
    const bool carries = round >= kSearchRounds;
    double s = 0;
    for (const float estimate : estimates)
      s += double{std::abs(estimate)} / static_cast<double>(estimates.size());
    mean_logarithm +=
        (std::log(s / parameters) - mean_logarithm) / std::min(k + 1, carries ? 100.0 : 2.0);
    const double mean = std::exp(mean_logarithm);
    const double measured = carries ? mean : std::min(s / parameters, mean);
    const double prior = initial_rms / (2 * std::sqrt(rounds));
    double rate = std::sqrt(measured * prior);
    if (has_start) rate = std::min(rate, loss / (4 * s));
    const double warm_up = std::min(1.0, (k + 1) / std::min(rounds / 10, 100.0));
    const double anneal = std::min(1.0, 2 * (rounds - k - 0.5) / rounds);
    const double factor = (carries ? 2 : 1) * warm_up;
    if (!has_start) {
      const double step = factor * std::sqrt(mean * prior);
      const double size = std::min(initial_rms, 0.125);
      const double longest = std::max(size / 10, loss / (2 * s));
      if (correction * step > longest) correction = longest / step;
      if (correction * step < size / 40) correction = std::min(1.0, size / 40 / step);
    }
    return correction * factor * rate * anneal;
  }
};

}  // namespace signet::test::plain
