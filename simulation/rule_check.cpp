#include "simulation/rule_check.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/rules/carry_state.hpp"
#include "core/rules/table.hpp"
#include "simulation/rotated_check.hpp"

namespace signet {

namespace {

/// For each of sums.size() coordinates, adds `weight` if it is set in `up`, and subtracts it if it
/// is set in `down`.
void add_up(int weight, std::uint32_t up, std::uint32_t down, std::span<int> sums) {
  for (std::uint32_t b = 0; b < sums.size(); ++b)
    sums[b] += weight * (static_cast<int>((up >> b) & 1U) - static_cast<int>((down >> b) & 1U));
}

/// The signs of small results depend on each rounding, so the coordinator's function is needed.
/// tests/core/vote compares it with a reference.
std::vector<float> orthogonalised(const Matrices& matrices, std::size_t dimension,
                                  const std::function<float(std::size_t)>& read) {
  std::vector<float> all(matrices.empty() ? 0 : dimension);
  orthogonalise(matrices, read, [&](std::size_t i, float value) { all[i] = value; });
  return all;
}

class MajorityCheck final : public RuleCheck {
 public:
  MajorityCheck(TieRule tie, Matrices matrices) : tie_(tie), matrices_(std::move(matrices)) {}
  std::unique_ptr<RuleCheck> clone() const override {
    return std::make_unique<MajorityCheck>(tie_, matrices_);
  }

  ByteView check(const CheckedRound& closed, ByteView state) override {
    if (closed.voters.empty()) return state;
    const std::vector<int> sums = matrices_.empty() ? std::vector<int>() : closed.sums();
    const auto levelled = orthogonalised(
        matrices_, sums.size(), [&](std::size_t i) { return static_cast<float>(sums[i]); });
    const auto wrong = closed.first_wrong([&](std::size_t i, int sum) {
      return is_right(closed, i, levelled.empty() ? static_cast<float>(sum) : levelled[i]);
    });
    if (wrong)
      closed.complain("has a result that differs from the majority vote at coordinate " +
                      std::to_string(*wrong));
    return state;
  }

 private:
  bool is_right(const CheckedRound& closed, std::size_t i, float sum) const {
    const bool up = closed.signs->positive(i);
    const bool held = !closed.ties->empty() && closed.ties->positive(i);
    if (sum != 0) return !held && up == (sum > 0);
    if (tie_ == TieRule::Previous && closed.previous != nullptr)
      return up == closed.previous->positive(i);
    return held || tie_ != TieRule::Hold;
  }

  TieRule tie_;
  Matrices matrices_;
};

class CarryCheck final : public RuleCheck {
 public:
  /// `majority` checks the rounds without a carry or a step.
  CarryCheck(CarryState state, std::unique_ptr<RuleCheck> majority)
      : state_(std::move(state)), majority_(std::move(majority)) {}
  std::unique_ptr<RuleCheck> clone() const override {
    return std::make_unique<CarryCheck>(state_, majority_->clone());
  }

  int weight(const Voter& voter) const override {
    return state_.verdict_on(voter) == VoteVerdict::Counted ? 1 : 0;
  }
  bool carries() const override { return state_.carries(); }
  bool switches() const override { return state_.means && !state_.carries(); }
  ByteView check(const CheckedRound& closed, ByteView state) override {
    CarryState saved = state_;
    const auto other = saved.restore(state);
    if (!other || (state_.means && !saved.means)) {
      closed.complain("has an unreadable saved carry state");
      return {};
    }
    if (closed.step && state_.carries()) {
      check_step(closed, *saved.means);
    } else {
      majority_->check(closed, {});
    }
    if (closed.step && state_.carries()) check_units(closed, *saved.means);
    state_ = std::move(saved);
    return *other;
  }

 private:
  // The definition at MeanPass.
  void check_step(const CheckedRound& closed, const VoteMeans& saved) const {
    const VoteMeans& before = *state_.means;
    const auto votes =
        static_cast<std::size_t>(std::ranges::count(closed.voters, 1, &Voter::weight));
    const std::uint32_t dither = state_.dither(closed.round);
    const auto levelled = orthogonalised(state_.matrices, state_.dimension, [&](std::size_t i) {
      return before.scale(i / 64) * static_cast<float>(saved.mean(i));
    });
    const auto wrong = closed.first_wrong([&](std::size_t i, int votes_sum) {
      const auto noise = static_cast<int>((dither + kDitherStep * i) % kFactorOne);
      const int sum = before.mean(i) * before.keep() + votes_sum * before.gain(i / 64, votes);
      const int mean = std::clamp((sum + noise) >> 12, -kMeanMax, kMeanMax);
      const int wanted = levelled.empty() ? mean : static_cast<int>(std::lround(32 * levelled[i]));
      const int owed = before.remainder(i) + wanted + before.lead() * (mean - before.mean(i));
      const int left =
          std::clamp(owed - (owed >= 0 ? kMeanStep : -kMeanStep), -kMeanStep, kMeanStep - 1);
      return closed.signs->positive(i) == (owed >= 0) && saved.mean(i) == mean &&
             saved.remainder(i) == left;
    });
    if (wrong)
      closed.complain("has a result that does not match the mean of its votes at coordinate " +
                      std::to_string(*wrong));
  }

  void check_units(const CheckedRound& closed, const VoteMeans& saved) const {
    for (auto group = static_cast<std::size_t>(closed.round.value % closed.group_step);
         group < saved.units().size(); group += closed.group_step) {
      const bool overflow = std::ranges::any_of(closed.voters, [&](const Voter* voter) {
        const Overflows& own = voter->vote.overflows;
        return weight(*voter) != 0 && group / 8 < own.size() &&
               (own[group / 8] >> group % 8 & 1) != 0;
      });
      const int change = overflow ? 1 : (closed.round.value + group) % 4 == 0 ? -1 : 0;
      if (saved.units()[group] != std::clamp(state_.means->units()[group] + change, 0, 255))
        return closed.complain("is saved with a wrong unit of group " + std::to_string(group));
    }
  }

  CarryState state_;  // before the open round
  std::unique_ptr<RuleCheck> majority_;
};

class LearnedWeightsCheck final : public RuleCheck {
 public:
  LearnedWeightsCheck(std::unique_ptr<RuleCheck> inner, VoterTrust trust)
      : inner_(std::move(inner)), trust_(std::move(trust)) {}
  std::unique_ptr<RuleCheck> clone() const override {
    return std::make_unique<LearnedWeightsCheck>(inner_->clone(), trust_);
  }

  int weight(const Voter& voter) const override {
    return inner_->weight(voter) * trust_.weight(voter.name);
  }
  ByteView check(const CheckedRound& closed, ByteView state) override {
    const auto parts = split_state(inner_->check(closed, state));
    trust_.observe(closed.round, named_signs(closed.voters));
    if (!parts || !std::ranges::equal(parts->second, trust_.state()))
      closed.complain("is saved with reliability scores that do not match the agents' votes");
    return parts ? parts->first : ByteView();
  }

 private:
  std::unique_ptr<RuleCheck> inner_;
  VoterTrust trust_;
};

}  // namespace

std::array<int, 64> CheckedRound::sums_of(std::size_t group) const {
  constexpr std::size_t kStep = 32;
  std::array<int, 64> all{};
  for (const Voter* voter : voters) {
    const Word none = voter->abstained.empty() ? 0 : voter->abstained.words()[group];
    for (std::size_t at = 0; at < 64; at += kStep) {
      const auto up = static_cast<std::uint32_t>(voter->signs.words()[group] >> at);
      const auto counts = ~static_cast<std::uint32_t>(none >> at);
      add_up(voter->weight, up & counts, ~up & counts, std::span(all).subspan(at, kStep));
    }
  }
  return all;
}

std::vector<int> CheckedRound::sums() const {
  std::vector<int> all;
  for (std::size_t group = 0; group < signs->words().size(); ++group) {
    const std::array<int, 64> of_group = sums_of(group);
    all.insert(all.end(), of_group.begin(), of_group.end());
  }
  all.resize(signs->dimension());
  return all;
}

std::unique_ptr<RuleCheck> make_rule_check(const Job& job, std::size_t dimension,
                                           const SharedTensors& tensors) {
  const Matrices matrices = matrices_of(job, tensors);
  auto majority = std::make_unique<MajorityCheck>(job.tie, matrices);
  switch (vote_method(job).rule) {
    case RuleKind::Majority: break;
    case RuleKind::WeightedMajority:
      return std::make_unique<LearnedWeightsCheck>(std::move(majority), VoterTrust());
    case RuleKind::MajorityThenCarry:
    case RuleKind::Carry:
      return std::make_unique<CarryCheck>(CarryState(job, dimension, matrices),
                                          std::move(majority));
    case RuleKind::Rotated: return make_rotated_check(job, dimension, matrices);
  }
  return majority;
}

}  // namespace signet
