#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "agent/trainer/trainer.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/rules/table.hpp"
#include "core/signs/carry.hpp"
#include "core/signs/lane_sum.hpp"

namespace signet::test {

/// Votes without a gradient: coins that depend on agent, round and the very bits of the parameters,
/// so that a replica that is wrong votes differently. Now and then it has nothing to say.
class StubTrainer final : public Trainer {
 public:
  StubTrainer(const Job& job, std::size_t dimension, std::size_t agent)
      : dimension_(dimension),
        seed_(mix(job.seed, agent)),
        abstains_(job.training.zero == ZeroRule::Abstain),
        classes_(job.model.outputs) {
    if (job.evaluate.holdout) held_out_ = 20;
    if (vote_rule_type(job).rotates) rotated_ = make_vote_encoder(job, dimension);
  }

  DataSummary summary() const override {
    DataSummary summary{100, {1.0}, {2.0}};
    summary.held_out = held_out_;
    return summary;
  }
  std::vector<float> initial_parameters() const override { return std::vector<float>(dimension_); }
  void set_normalisation(Normalisation /*normalisation*/) override {}

  void use_terms(const VoteTerms& terms, AgentId agent) override {
    terms_ = terms;
    if (rotated_) rotated_->use_terms(terms, agent);
  }
  void use_counted(const std::shared_ptr<const CountedVote>& counted) override {
    rotated_->use_counted(counted);
  }

  const Contribution& learn(RoundId round, std::span<const float> parameters) override {
    Rng rng(mix(seed_, mix(round.value, digest(parameters))));
    contribution_ = {};
    contribution_.round = round;
    contribution_.samples = 16;
    contribution_.finite = rng.below(20) != 0;
    contribution_.reason = contribution_.finite ? "" : "loss is not finite";
    contribution_.loss = double{rng.uniform()};
    contribution_.local = double{rng.uniform()};
    contribution_.cross = double{rng.uniform()} / 2;
    if (rotated_) return vote_rotated(parameters, rng);
    if (!contribution_.finite) return contribution_;
    if (round.value % 8 == 1) contribution_.curvature = contribution_.loss - 0.25;
    contribution_.signs.signs = coins(rng);
    answer_terms(rng);
    if (abstains_ && rng.below(3) == 0) contribution_.signs.abstained = coins(rng);
    return contribution_;
  }

  HoldoutSums measure(std::span<const float> parameters, std::size_t first) override {
    Rng rng(mix(seed_, digest(parameters)));
    HoldoutSums sums;
    sums.count_classes(classes_);
    for (; sums.samples < 10 && first + sums.samples < held_out_.value_or(0); ++sums.samples) {
      const auto label = static_cast<std::int32_t>(rng.below(classes_));
      const auto found = static_cast<std::int32_t>(rng.below(classes_));
      sums.count(label, found);
      sums.correct += label == found ? 1 : 0;
      sums.loss_sum += double{rng.uniform()};
    }
    return sums;
  }
  HoldoutSums measure_adapted(std::span<const float> parameters,
                              const Cancelled& /*cancelled*/) override {
    return measure(parameters, 0);
  }

 private:
  /// Coins disagree with each other, so that a run with "auto" leaves the plain majority. In large
  /// models they count as damaged votes then.
  void answer_terms(Rng& rng) {
    if (terms_.compare) contribution_.agreement = 0.5F;
    if (terms_.carry) contribution_.pattern = static_cast<std::uint32_t>(rng.below(8));
    if (!terms_.units.empty()) contribution_.overflows.resize(overflow_bytes(dimension_));
    for (std::uint8_t& bits : contribution_.overflows)
      bits = static_cast<std::uint8_t>(rng.next() & rng.next() & rng.next());
  }

  /// The real encoder on random gradients, so that its carry meets all faults.
  const Contribution& vote_rotated(std::span<const float> parameters, Rng& rng) {
    std::vector<float> gradient(dimension_), memory;
    const auto gradient_of = [&](std::size_t /*step*/, std::span<float> /*at*/) -> LocalGradient {
      if (!contribution_.finite) return {};
      for (float& value : gradient) value = rng.uniform() - 0.5F;
      return {gradient, 1, sum_of_squares(gradient)};
    };
    contribution_.far_off = rng.below(30) == 0;
    const auto vector = rotated_->take_steps(parameters, gradient_of, memory, contribution_);
    if (contribution_.finite) rotated_->encode(vector, rng.next(), contribution_);
    return contribution_;
  }

  SignVector coins(Rng& rng) const {
    SignVector signs(dimension_);
    for (Word& word : signs.words()) word = rng.next();
    signs.mask_padding();
    return signs;
  }

  std::size_t dimension_;
  std::uint64_t seed_;
  bool abstains_;
  std::size_t classes_;
  std::optional<std::uint64_t> held_out_;
  VoteTerms terms_;
  std::unique_ptr<VoteEncoder> rotated_;  // null for other rules
  Contribution contribution_;
};

}  // namespace signet::test
