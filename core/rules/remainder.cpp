// Vote feedback: the coordinator adds what majorities leave out to later rounds (VoteFeedback).
// With local steps, it also gives the agents a common noise, which limits the size of a vote.
#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "core/rules/counting_rule.hpp"
#include "core/rules/remainder_settings.hpp"
#include "core/rules/round_statistics.hpp"
#include "core/rules/table.hpp"
#include "core/signs/noisy_signs.hpp"
#include "core/signs/past_votes.hpp"

namespace signet {

namespace {

/// Votes on changes by local steps. An agent learns of this rule only by its terms; without them,
/// it adds noise of its own for a plain majority.
///
/// Memory: d floats with error feedback, and 17 d / 8 bytes if it votes on differences.
class ChangeEncoder final : public VoteEncoder {
 public:
  ChangeEncoder(const Job& job, std::size_t dimension)
      : settings_(job),
        zero_(job.training.zero),
        signs_(dimension, settings_.plan.noise, settings_.plan.error_feedback) {}

  void use_terms(const VoteTerms& terms, AgentId agent) override {
    agent_ = agent;
    width_ = double{terms.width};
    remembers_ = terms.remember && terms.width > 0;
    if (!remembers_) past_.clear();
  }
  void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) override {
    into.cross = root_mean_square(vector);
    std::optional<CommonNoise> common;
    if (width_ > 0)
      common = common_noise(settings_.seed, settings_.agents, agent_, into.round, width_);
    if (remembers_)
      past_.take_from(vector, static_cast<float>(settings_.plan.noise * common->scale), into.round);
    into.local = signs_.pack(vector, zero_, coin, into.signs, common);
    if (remembers_) past_.keep(into.signs.signs, into.round);
  }

 private:
  RemainderSettings settings_;
  ZeroRule zero_;
  NoisySigns signs_;
  AgentId agent_;
  double width_ = 0;        // of the common noise; 0: noise of its own
  bool remembers_ = false;  // votes are differences to past_
  PastVotes past_;
};

class RemainderRule final : public CountingRule {
 public:
  RemainderRule(const Job& job, std::size_t dimension)
      : CountingRule(dimension, job.round.agents),
        settings_(job),
        feedback_(settings_.first_feedback(dimension)) {}

  void add(Voter& voter, int weight) override {
    const bool oversized = settings_.is_oversized(voter, feedback_.width());
    count(voter, oversized ? 0 : weight, &feedback_);
    voter.verdict = oversized ? VoteVerdict::Oversized : VoteVerdict::Counted;
  }

  RoundOutcome close(RoundId round, Voters voters, bool step) override {
    const RoundStatistics statistics = statistics_of(round, complete(voters), first_change(round));
    if (!step) return {tally().majority(), statistics};
    Majority majority = tally().majority(feedback_);
    feedback_.set_width(static_cast<float>(statistics.change_mean));
    // Weights that change from round to round would not fit the running means.
    feedback_.remember(
        !settings_.weighted && settings_.plan.local_steps > 1 &&
        std::ranges::all_of(voters, [](const Voter* voter) { return voter->vote.remembers; }));
    return {std::move(majority), statistics};
  }

  /// Only votes on changes have a width in common; gradients have no local rate.
  VoteTerms terms(RoundId round) const override {
    if (settings_.plan.local_steps == 1) return {};
    return {feedback_.width(), settings_.local_rate(round), feedback_.remembers()};
  }

  SharedBytes state(Bytes other) const override {
    return feedback_.shared_state(join_state(other, {}));
  }
  Result<ByteView> restore(ByteView state) override {
    const auto parts = split_state(state);
    if (!parts) return parts.error();
    if (auto restored = feedback_.restore(parts->second); !restored) return restored.error();
    return parts->first;
  }

 private:
  /// See statistics_of().
  double first_change(RoundId round) const {
    const float rate = terms(round).local_rate;
    if (!(rate > 0)) return 0;
    return double{feedback_.first_width()} * double{rate} /
           double{settings_.local_rate(RoundId{0})};
  }

  RemainderSettings settings_;
  VoteFeedback feedback_;
};

}  // namespace

extern constexpr VoteRuleType kRemainderRule{
    .name = "remainder",
    .example = "vote.feedback = \"remainder\"\n",
    .used_by = [](const Job& job) { return vote_feedback(job) == FeedbackKind::Remainder; },
    .rule =
        [](const Job& job, std::size_t dimension, const Matrices& /*matrices*/,
           std::unique_ptr<VoteRule>& rule) {
          rule = std::make_unique<RemainderRule>(job, dimension);
        },
    .encoder =
        [](const Job& job, std::size_t dimension, std::unique_ptr<VoteEncoder>& encoder) {
          if (vote_plan(job).local_steps > 1)
            encoder = std::make_unique<ChangeEncoder>(job, dimension);
        },
    .has_feedback = true,
};

}  // namespace signet
