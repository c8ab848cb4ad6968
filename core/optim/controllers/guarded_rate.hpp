#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <memory>
#include <numbers>
#include <utility>

#include "core/optim/controllers/paper_rate.hpp"
#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/schedule.hpp"

namespace signet {

/// The default. With equation (1) alone, a large gradient leads to a large step, and this to a
/// larger gradient. Besides, its sum measures how steep the loss is, not how far the parameters may
/// move. Therefore the rate is the geometric mean of two estimates, with a schedule (measurements
/// in docs/paper.md):
///   eta_k = c_k * sqrt(m_k p_k) * warm_up(k) * anneal(k)
/// - m_k = min(s_k, exp(mean log s)), where s_k = S_k / L of equation (1): the measured rate,
///   limited by the geometric mean of the earlier ones.
/// - p_k = rms(x_0) / (2 sqrt(K)): a random walk of K such steps moves a parameter by half of its
///   initial size. 1 / sqrt(K) is the rate of Theorem 1.
/// - c_k <= 1 corrects an L that is too small for the model; see adapt_correction().
/// - warm_up rises from 0 to 1 during the first rounds. At x_0 gradients are large everywhere, and
///   a full step in each coordinate would disable the units that should be trained.
/// - anneal falls linearly to 0 during the second half of the run, because sign steps do not become
///   shorter near a minimum.
///
/// If the end of the run is unknown, K is twice the number of rounds so far, and anneal is 1. Votes
/// on changes by local steps do not measure S_k. Then eta_k is p_k, with 0.7 instead of a half and
/// a half cosine as the schedule, which gave better results.
///
/// With a carry, the mean of a few outcomes is about half a step, so that the rate is doubled. m_k
/// is then the geometric mean alone, because the outcomes only add up if their rates are alike.
/// Just before a carry, that mean catches up with s_k. Otherwise the rate of a fitted model would
/// jump back to that of its first rounds.
///
/// A given x_0 may be trained, and then has a low loss in a steep valley. A step lowers the loss by
/// about eta S_k. With such a start, eta is limited so that this is a part of the loss at most
/// (Polyak's step size).
///
/// An external model always has a given x_0, which is often random. Once its L is measured, that
/// limit takes the larger of the first and the present loss, which is only low for a trained start.
/// The mean of s then uses the present L for all rounds, because earlier values may be far off.
/// The warm-up is longer, because the curvature of a random model rises faster than L can follow.
class GuardedRate final : public RateController {
 public:
  GuardedRate(std::unique_ptr<PaperRate> measured, bool open, std::uint64_t rounds,
              const RunFacts& facts)
      : measured_(std::move(measured)),
        open_(open),
        rounds_(rounds),
        given_start_(facts.start == StartKind::GivenWithCarry),
        corrects_(facts.start == StartKind::Random && facts.votes != VotesOn::ProbedGradients),
        probed_(facts.votes == VotesOn::ProbedGradients),
        rms_(facts.parameter_rms) {}

  float rate(const RoundStatistics& s) override;

  // A correction of 1 is left out, so that versions without it can read the state. An external
  // model has none, and saves its first loss in that place.
  Bytes state() const override {
    const std::array saved{seen_, mean_log_, rms_};
    Bytes state = to_bytes(std::as_bytes(std::span(saved)));
    const auto append = [&](ByteView more) { state.insert(state.end(), more.begin(), more.end()); };
    if (measured_) append(measured_->state());
    if (correction_ < 1) append(std::as_bytes(std::span(&correction_, 1)));
    if (first_loss_ > 0) append(std::as_bytes(std::span(&first_loss_, 1)));
    return state;
  }

  Status restore(ByteView state) override {
    std::array<double, 3> saved{};
    if (state.size() < sizeof saved) return wrong_rate_state();
    ByteView more = state.subspan(sizeof saved);
    if (!measured_ && !more.empty()) return wrong_rate_state();
    double last = probed_ ? 0 : 1;
    if (measured_ && more.size() == measured_->state().size() + sizeof last) {
      std::memcpy(&last, more.last(sizeof last).data(), sizeof last);
      if (!(last > 0) || (last > 1 && !probed_)) return wrong_rate_state();
      more = more.first(more.size() - sizeof last);
    }
    if (measured_)
      if (auto restored = measured_->restore(more); !restored) return restored;
    std::memcpy(saved.data(), state.data(), sizeof saved);
    seen_ = saved[0];
    mean_log_ = saved[1];
    rms_ = saved[2];
    (probed_ ? first_loss_ : correction_) = last;
    return {};
  }

 private:
  static constexpr double kMemory = 100, kMemoryAtSwitch = 2;  // rounds of the geometric mean
  // The part of rms(x_0) by which a random walk of the whole run moves a parameter; the second one
  // is for votes on changes.
  static constexpr double kReach = 0.5, kReachOfChanges = 0.7;
  // The L of an external model is an upper bound, so its steps may be longer (./dev paper models).
  static constexpr double kProbedReach = 1, kProbedReachOfCarry = 0.75;
  static constexpr double kLossShare = 0.25;    // limit of a step from a given start
  static constexpr double kOpenWarmUp = 20;     // if the number of rounds is unknown
  static constexpr double kProbedWarmUp = 2.5;  // times the usual length
  // A step is too long if it exceeds both this part of rms(x_0) and this part of loss / S_k.
  static constexpr double kLongOfRms = 0.1, kLongOfLoss = 0.5;
  static constexpr double kShortOfRms = 0.025;  // no correction makes a step shorter
  // Layers with few inputs begin with large weights, but the other layers bear no longer steps.
  static constexpr double kRmsMax = 0.125;
  // With a carry, the rate of an open run falls no further, so that it can follow its data.
  static constexpr std::uint64_t kOpenRoundsMax = 5000;

  bool has_probed() const { return probed_ && measured_ && measured_->smoothness().is_measured(); }

  /// Returns s_k.
  double measure(const RoundStatistics& s) {
    const double before = measured_->smoothness().value(s.density);
    const double wanted = double{measured_->rate(s)};
    if (!probed_) return wanted;
    if (seen_ == 0) first_loss_ = s.loss;
    mean_log_ += std::log(before / measured_->smoothness().value(s.density));
    return wanted;
  }

  /// L = d assumes a curvature of 1 along each coordinate. Small networks and large targets have
  /// far more, and their steps then disable ReLU units or raise S_k without end. If `step` is too
  /// long, the correction falls as far as necessary. It then keeps its value, so that the rate
  /// still follows S_k; a plain cap would make the rate of such a model constant. The correction
  /// rises again before steps become short, so that a few rounds of bad data do not stall a run.
  void adapt_correction(double step, const RoundStatistics& s) {
    const double rms = std::min(rms_, kRmsMax);
    const double longest = std::max(kLongOfRms * rms, kLongOfLoss * s.loss / s.local);
    correction_ = std::min(1.0, std::clamp(correction_, kShortOfRms * rms / step, longest / step));
  }

  double total() const { return static_cast<double>(std::max<std::uint64_t>(rounds_, 1)); }

  double prior(const RoundStatistics& s) const {
    const std::uint64_t done = s.carried ? std::min(s.round.value, kOpenRoundsMax) : s.round.value;
    const double rounds = open_ ? 2 * (static_cast<double>(done) + kOpenWarmUp) : total();
    if (has_probed())
      return (s.carried ? kProbedReachOfCarry : kProbedReach) * rms_ / std::sqrt(rounds);
    return (measured_ ? kReach : kReachOfChanges) * rms_ / std::sqrt(rounds);
  }

  double warm_up(RoundId round) const {
    const double length = has_probed() ? kProbedWarmUp : 1;
    return rise(round, open_ ? length * kOpenWarmUp : warm_up_rounds(length * total()));
  }

  double cosine(RoundId round) const {
    const double way = (static_cast<double>(round.value) + 0.5) / total();
    return (1 + std::cos(std::numbers::pi * std::min(way, 1.0))) / 2;
  }

  std::unique_ptr<PaperRate> measured_;  // null for votes on changes
  bool open_;
  std::uint64_t rounds_;
  bool given_start_, corrects_, probed_;
  double rms_;
  double seen_ = 0, mean_log_ = 0, correction_ = 1, first_loss_ = 0;
};

}  // namespace signet
