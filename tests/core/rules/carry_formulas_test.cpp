// Votes with a carry, side by side with the plain version of plain_carry.hpp. The mutants of
// tests/sim/mutants.cmake show that wrong formulas fail these tests.
#include <algorithm>
#include <cmath>
#include <optional>

#include "core/base/random.hpp"
#include "core/rules/carry_state.hpp"
#include "tests/core/rules/plain_carry.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/rule_jobs.hpp"

namespace signet {
namespace carry_formulas_test {

namespace plain = test::plain;
using plain::Flags;
using plain::Values;

// The last group is incomplete, and the model is too small for the patterns of damaged votes.
constexpr std::size_t kDimension = 777, kGroups = 13, kRounds = 300;
constexpr float kInitialRms = 1;  // gives steps that are long enough to be corrected
// The largest board has more than 32 times the samples of the median.
const Values kSamples{10, 20, 30, 400, 5000};

Values values_of(const SignVector& signs) {
  Values values;
  for (std::size_t i = 0; i < kDimension; ++i) values.push_back(signs.positive(i) ? 1 : -1);
  return values;
}

Flags flags_of(const Overflows& overflows) {
  Flags flags;
  for (std::size_t group = 0; group < kGroups; ++group)
    flags.push_back((overflows.at(group / 8) >> group % 8 & 1) != 0);
  return flags;
}

Job carry_job(const std::string& lines, bool has_start) {
  auto job = test::job_with("vote.feedback = 'carry'\n" + lines);
  if (!job) FAIL(job.error().message);
  job->stop.rounds = kRounds;
  if (has_start) job->start = "start.safetensors";
  return *job;
}

/// Both versions of one run. They get the same gradients, and each keeps its own state.
class BothVersions {
 public:
  BothVersions(const Job& job, std::uint64_t seed)
      : job_(job),
        rng_(seed),
        rule_(make_vote_rule(job, kDimension)),
        rate_(make_rate_controller(job, Replica(Values(kDimension, kInitialRms), {}))),
        agents_(kSamples.size()),
        plain_rate_{kDimension, kRounds, double{kInitialRms}, !job.start.empty()} {
    for (std::size_t j = 0; j < agents_.size(); ++j) {
      agents_[j].name = "b" + std::to_string(j);
      agents_[j].data.samples = static_cast<std::uint64_t>(kSamples[j]);
      voters_.push_back(&agents_[j]);
      encoders_.push_back(make_vote_encoder(job, kDimension));
    }
  }

  void compare_all_rounds() {
    for (round_ = 0; round_ < kRounds; ++round_) {
      INFO("round " << round_);
      compare_units();
      rule_->open_round(voters_);
      sums_.assign(kDimension, 0);
      exceeded_.assign(kGroups, false);
      for (std::size_t j = 0; j < agents_.size(); ++j) compare_vote(j);
      const RoundOutcome outcome = rule_->close(RoundId{round_}, voters_, true);
      compare_rate(outcome.statistics);
      if (carries()) compare_outcome(outcome.majority.signs);
      units_.adapt(round_, exceeded_);
    }
    CHECK((plain_rate_.correction < 1) == job_.start.empty());
    // Signet rounds each mean at random to a multiple of 1/32, which adds a variance of 1/6 of that
    // step squared in each round. The momentum sums these errors; nothing else may differ.
    const double momentum = std::clamp(job_.training.momentum, 0.8, 0.95);
    const double rounding = std::sqrt(1.0 / 6 / (1 - momentum * momentum)) / 32;
    CHECK(std::sqrt(error_squares_ / kDimension / (kRounds - plain::kSearchRounds)) <
          1.1 * rounding);
  }

 private:
  bool carries() const { return round_ >= plain::kSearchRounds; }

  /// Groups have different sizes, and boards different goals. All gradients nearly vanish and later
  /// return, which brings carries and scales to their limits.
  Values gradient_of(std::size_t board) {
    Values gradient(kDimension);
    // This vote shows the random signs with which the carry begins.
    if (round_ == plain::kSearchRounds) return gradient;
    const float phase = round_ < 60 ? 1 : round_ < 200 ? 0.001F : 1;
    for (std::size_t i = 0; i < kDimension; ++i) {
      const float size = std::ldexp(phase, static_cast<int>(i / 64) - 14);
      const float goal = Rng(mix(board, i)).uniform() - 0.5F;
      gradient[i] = size * (goal + rng_.uniform() - 0.5F);
    }
    return gradient;
  }

  void compare_units() const {
    const VoteTerms terms = rule_->terms(RoundId{round_});
    REQUIRE(terms.carry == carries());
    for (std::size_t group = 0; group < kGroups; ++group)
      REQUIRE(unit_of(terms.units.at(group)) == units_.of_group(group));
  }

  void cast_vote(std::size_t j, Values gradient) {
    Voter& agent = agents_[j];
    EncodedVote encoded{RoundId{round_}, 0, 0, {}, agent.data.samples};
    encoders_[j]->use_terms(rule_->terms(encoded.round), agent.id);
    encoders_[j]->encode(gradient, rng_.next(), encoded);
    agent.signs = encoded.signs.signs;
    agent.vote.round = encoded.round;
    agent.vote.local = (carries() && j == 0 ? -1 : 1) * (1 + 4 * rng_.uniform());
    agent.vote.loss = loss();
    agent.vote.overflows = encoded.overflows;
    agent.vote.pattern = encoded.pattern;
    rule_->add(agent, 1);
  }

  /// From round 50 on, it is so low that it limits the rate.
  float loss() const { return round_ < 50 ? 1 : 0.01F; }

  void compare_vote(std::size_t j) {
    INFO("board " << j);
    const Values gradient = gradient_of(j);
    cast_vote(j, gradient);
    // Boards learn their shares with the first update.
    const float share = round_ == 0 ? 1 : plain::share_of(kSamples[j], kSamples);
    Flags exceeded = plain::probe(gradient, share, units_);
    if (carries()) {
      const Values signs = values_of(agents_[j].signs);
      if (boards_.size() == j) boards_.emplace_back(signs, units_);
      const plain::BoardVote vote = boards_[j].vote(gradient, share, units_);
      REQUIRE(signs == vote.signs);
      for (std::size_t i = 0; i < kDimension; ++i) sums_[i] += vote.signs[i];
      exceeded = vote.exceeded;
    }
    REQUIRE(flags_of(agents_[j].vote.overflows) == exceeded);
    for (std::size_t group = 0; group < kGroups; ++group)
      if (exceeded[group]) exceeded_[group] = true;
  }

  void compare_rate(const RoundStatistics& statistics) {
    Values estimates;
    for (const Voter& agent : agents_) estimates.push_back(agent.vote.local);
    const double expected = plain_rate_.of_round(round_, estimates, double{loss()});
    REQUIRE(double{rate_->rate(statistics)} == Approx(expected).epsilon(1e-5));
  }

  void compare_outcome(const SignVector& signs) {
    if (!coordinator_)
      coordinator_.emplace(kDimension, static_cast<float>(job_.training.momentum), units_);
    const Values outcome = coordinator_->decide(sums_, static_cast<float>(agents_.size()), units_);
    CarryState saved(job_, kDimension);
    REQUIRE(saved.restore(rule_->state({}).joined()));
    const Values steps = values_of(signs);
    float lead_squares = 0;
    for (std::size_t i = 0; i < kDimension; ++i) {
      const float error = static_cast<float>(saved.means->mean(i)) / 32 - coordinator_->means()[i];
      leads_[i] += steps[i] - outcome[i];
      error_squares_ += double{error * error};
      lead_squares += leads_[i] * leads_[i];
    }
    // Rounding changes single outcomes, but their sums must stay within a few steps.
    REQUIRE(std::sqrt(lead_squares / kDimension) < 3);
  }

  Job job_;
  Rng rng_;
  std::size_t round_ = 0;

  std::unique_ptr<VoteRule> rule_;
  std::unique_ptr<RateController> rate_;
  std::vector<Voter> agents_;
  std::vector<Voter*> voters_;
  std::vector<std::unique_ptr<VoteEncoder>> encoders_;

  plain::Units units_{kDimension};
  std::vector<plain::Board> boards_;
  std::optional<plain::Coordinator> coordinator_;
  plain::Rate plain_rate_;
  Values sums_;                        // of the signs of the open round
  Flags exceeded_;                     // by any board in the open round
  double error_squares_ = 0;           // sum over the means of all rounds
  Values leads_ = Values(kDimension);  // sums of Signet's outcomes minus the plain ones
};

TEST_CASE("votes with a carry follow their formulas", "[rules][formulas]") {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    INFO("seed " << seed);
    BothVersions(carry_job("", false), seed).compare_all_rounds();
  }
}

TEST_CASE("the means of votes follow the job's momentum within limits", "[rules][formulas]") {
  for (const std::string momentum : {"0", "0.85", "0.99"}) {
    INFO("momentum " << momentum);
    BothVersions(carry_job("training.momentum = " + momentum + "\n", false), 4)
        .compare_all_rounds();
  }
}

TEST_CASE("with a carry and a starting model, the loss limits the rate", "[rules][formulas]") {
  BothVersions(carry_job("", true), 5).compare_all_rounds();
}

}  // namespace carry_formulas_test
}  // namespace signet
