// Vote feedback: the coordinator adds what majorities leave out to later rounds (VoteFeedback).
// With local steps, it also gives the agents a common noise, which limits the size of a vote.
#include <algorithm>
#include <bit>
#include <cmath>
#include <optional>
#include <utility>

#include "core/base/random.hpp"
#include "core/rules/counting_rule.hpp"
#include "core/rules/round_statistics.hpp"
#include "core/rules/table.hpp"
#include "core/signs/noisy_signs.hpp"
#include "core/signs/past_votes.hpp"
#include "core/signs/vote_limit.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kFeedbackSeed = 0x666565646261636b;

struct RemainderSettings {
  explicit RemainderSettings(const Job& job)
      : seed(job.seed),
        rounds(job.stop.rounds),
        agents(job.round.agents),
        plan(vote_plan(job)),
        rate(job.rate),
        weighted(job.weights != VoteWeights::Equal) {}

  VoteFeedback first_feedback(std::size_t dimension) const {
    const std::size_t most = weighted ? VoterTrust::kWeightMax : 1;
    return {dimension, most * agents, mix(seed, kFeedbackSeed)};
  }
  float local_rate(RoundId round) const {
    return static_cast<float>(plan.local_rate * local_rate_share(rate, round, rounds));
  }
  /// Agents that cannot remember their votes do not know the limit either. Learned weights deal
  /// with liars in their own way.
  bool is_oversized(const Voter& voter, float width) const {
    return voter.vote.remembers && width > 0 && !weighted && plan.local_steps > 1 &&
           plan.noise >= kLimitedNoiseMin &&
           exceeds_limit(voter.signs, voter.abstained,
                         common_noise(seed, agents, voter.id, voter.vote.round, double{width}));
  }

  std::uint64_t seed, rounds;
  std::size_t agents;
  VotePlan plan;
  RateSpec rate;
  bool weighted;
};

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

  std::vector<Note> add(Voter& voter, int weight) override {
    const bool oversized = settings_.is_oversized(voter, feedback_.width());
    count(voter, oversized ? 0 : weight, &feedback_);
    // The first one is not logged: after a snapshot, an honest agent may not know the noise yet.
    if (!oversized || ++voter.oversized == 1 || !std::has_single_bit(voter.oversized)) return {};
    return {
        {NoteLevel::Warning,
         "agent " + voter.name + " sent " + std::to_string(voter.oversized) +
             " votes above the size limit, which were left out; check its program and its memory"}};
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

class RemainderCheck final : public RuleCheck {
 public:
  /// `majority` checks the rounds without a step.
  RemainderCheck(const RemainderSettings& settings, VoteFeedback feedback,
                 std::unique_ptr<RuleCheck> majority)
      : settings_(settings), feedback_(std::move(feedback)), majority_(std::move(majority)) {}
  std::unique_ptr<RuleCheck> clone() const override {
    return std::make_unique<RemainderCheck>(settings_, feedback_, majority_->clone());
  }

  int weight(const Voter& voter) const override {
    return settings_.is_oversized(voter, feedback_.width()) ? 0 : 1;
  }
  /// Half of the mean change, up to a quarter of the first round's at this round's local rate.
  double least_change(RoundId round, std::span<const double> changes) const override {
    double sum = 0;
    for (const double change : changes) sum += change > 0 ? change : 0;
    return std::min(sum / static_cast<double>(2 * changes.size()),
                    double{feedback_.first_width()} * double{settings_.local_rate(round)} /
                        double{settings_.local_rate(RoundId{0})} / 4);
  }
  ByteView check(const CheckedRound& closed, ByteView state) override {
    const auto parts = split_state(state);
    VoteFeedback saved = feedback_;
    if (!parts || !saved.restore(parts->second)) {
      closed.complain("has an unreadable saved vote feedback");
      return {};
    }
    if (!closed.step) return majority_->check(closed, parts->first);
    check_step(closed, saved);
    feedback_ = std::move(saved);
    return parts->first;
  }

 private:
  void check_step(const CheckedRound& closed, const VoteFeedback& saved);

  RemainderSettings settings_;
  VoteFeedback feedback_;  // before the open round
  std::unique_ptr<RuleCheck> majority_;
};

// r += sum of the votes; the outcome is the sign of r; r -= c times the outcome. The numbers are in
// units of a vote, as described at VoteFeedback.
void RemainderCheck::check_step(const CheckedRound& closed, const VoteFeedback& saved) {
  const std::vector<int> sums = closed.sums();
  int total = 0;
  bool halves = false;  // the coordinator counts half votes after an abstention
  for (const Voter* voter : closed.voters) {
    total += std::abs(voter->weight);
    halves = halves || (voter->weight != 0 && !voter->abstained.empty());
  }
  double size = 0;
  for (const int sum : sums) size += std::abs(sum);
  const double margin = size / total / static_cast<double>(sums.size());
  if (!feedback_.margin()) feedback_.set_margin(margin);
  const bool differences = feedback_.remembers();
  const auto mean_dither = static_cast<int>(feedback_.remainders().mean_dither);
  double means = 0;
  const int parts = halves ? 2 : 1;
  const int count = parts * total;
  const VoteUnits units = feedback_.units(static_cast<std::uint64_t>(count), halves);
  for (std::size_t i = 0; i < sums.size(); ++i) {
    const int votes =
        (parts * sums[i] * (1 << units.up) + static_cast<int>(units.dither)) >> units.down;
    const int mean = feedback_.mean(i);
    means += std::abs(mean);
    const int renewed = ((15 * mean + mean_dither) >> 4) + std::clamp(votes, -64, 63);
    if (saved.mean(i) != (differences && saved.remembers() ? renewed : 0))
      return closed.complain("is saved with another mean of the votes at coordinate " +
                             std::to_string(i));
    const int before = feedback_.remainder(i) + ((mean + mean_dither % 4) >> 2);
    const int r = (differences ? std::clamp(before, -128, 127) : before) + votes;
    const bool up = r >= 0;  // an integer r stands for r + 1/2
    const int left = std::clamp(r + (up ? -1 : 1) * static_cast<int>(units.paid), -128, 127);
    if (closed.signs->positive(i) != up || saved.remainder(i) != left)
      return closed.complain("is not the outcome of its votes and the feedback at coordinate " +
                             std::to_string(i));
  }
  const double unanimous =
      std::ldexp(parts * total, static_cast<int>(units.up) - static_cast<int>(units.down));
  const double all =
      std::min(std::hypot(margin, means / 4 / static_cast<double>(sums.size()) / unanimous),
               VoteFeedback::kMarginMax);
  if (std::abs(saved.margin().value_or(-1) - all) > 1e-9)
    closed.complain("is saved with the margin " + std::to_string(saved.margin().value_or(-1)) +
                    "; that of its votes and means is " + std::to_string(all));
}

}  // namespace

extern constexpr VoteRuleType kRemainderRule{
    .name = "remainder",
    .example = "vote.feedback = \"remainder\"\n",
    .used_by = [](const Job& job) { return vote_feedback(job) == FeedbackKind::Remainder; },
    .rule =
        [](const Job& job, std::size_t dimension, std::unique_ptr<VoteRule>& rule) {
          rule = std::make_unique<RemainderRule>(job, dimension);
        },
    .check =
        [](const Job& job, std::size_t dimension, std::unique_ptr<RuleCheck>& check) {
          const RemainderSettings settings(job);
          check = std::make_unique<RemainderCheck>(settings, settings.first_feedback(dimension),
                                                   std::move(check));
        },
    .encoder =
        [](const Job& job, std::size_t dimension, std::unique_ptr<VoteEncoder>& encoder) {
          if (vote_plan(job).local_steps > 1)
            encoder = std::make_unique<ChangeEncoder>(job, dimension);
        },
    .hide_from_agents = [](Job& job) { job.feedback = FeedbackKind::None; },
    .has_feedback = true,
};

}  // namespace signet
