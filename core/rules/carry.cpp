// Votes with a carry: each agent carries over what its signs left out (Carry), so that the count of
// the votes follows the mean gradient of all samples, however they are split (VoteMeans). A job
// with data.distribution = "auto" begins with the plain majority, and changes to this rule when its
// agents disagree (Disagreement).
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/rules/carry_state.hpp"
#include "core/rules/counting_rule.hpp"
#include "core/rules/makers.hpp"
#include "core/rules/round_statistics.hpp"
#include "core/rules/sample_shares.hpp"
#include "core/rules/weight_decay.hpp"

namespace signet {

namespace {

// Votes are saved in place of the means, which have 16 bits for each parameter, if that halves the
// writes. They need a file of their own, which costs more than it saves with a small model.
constexpr std::size_t kSavedVotesMax = 8, kSavedVotesDimensionMin = std::size_t{1} << 16U;

/// Uses another encoder until the terms ask for a carry. Memory: d floats from then on.
class CarryEncoder final : public VoteEncoder {
 public:
  CarryEncoder(const Job& job, std::unique_ptr<VoteEncoder> plain)
      : momentum_(static_cast<float>(job.training.momentum)),
        decays_(job.training.weight_decay > 0.0),
        plain_(std::move(plain)) {}

  void use_terms(const VoteTerms& terms, AgentId agent) override {
    terms_ = terms;
    plain_->use_terms(terms, agent);
  }
  void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) override {
    into.agreement.reset();
    into.overflows.clear();
    into.pattern = 0;
    if (terms_.compare && !into.halves[1].empty())
      into.agreement =
          own_.add(into.halves[0], into.halves[1], momentum_, decays_ || terms_.weight_decay > 0);
    if (into.far_off || terms_.units.size() != sign_words(vector.size()))
      return plain_->encode(vector, coin, into);
    const float share = share_of_samples(into.data_samples, terms_.samples_full);
    if (terms_.carry) {
      into.pattern = carry_.vote(vector, share, terms_.units, coin, into.signs, into.overflows);
      return;
    }
    probe_units(vector, share, terms_.units, into.overflows);
    plain_->encode(vector, coin, into);
  }

 private:
  float momentum_;
  bool decays_;
  std::unique_ptr<VoteEncoder> plain_;
  VoteTerms terms_;
  OwnAgreement own_;
  Carry carry_;
};

std::string mismatch_text(double agreement) {
  return std::to_string(std::lround(50 * (1 - agreement))) + " %";
}

class CarryRule final : public CountingRule {
 public:
  CarryRule(const Job& job, std::size_t dimension, const Matrices& matrices)
      : CountingRule(dimension, job.round.agents, matrices),
        job_(job),
        state_(job, dimension, matrices) {}

  void add(Voter& voter, int /*weight*/) override {
    voter.verdict = state_.verdict_on(voter);
    voter.weight = voter.verdict == VoteVerdict::Counted ? 1 : 0;
    if (!state_.carries()) count(voter, 1);
  }

  RoundOutcome close(RoundId round, Voters voters, bool step) override {
    votes_.clear();
    RoundOutcome outcome =
        state_.carries() && step ? close_carried(round, voters) : close_plain(round, voters);
    if (!step) return outcome;
    weigh_samples(voters);
    if (state_.means) {
      outcome.statistics.switching = state_.means->probing();
      state_.means->adapt_units(overflows_of(voters), round.value);
    } else {
      compare(round, voters, outcome.notes);
    }
    return outcome;
  }

  VoteTerms terms(RoundId /*round*/) const override {
    VoteTerms terms;
    terms.weight_decay = static_cast<float>(state_.figures.weight_decay);
    terms.compare = !state_.means;
    if (!state_.means) return terms;
    terms.carry = state_.carries();
    terms.samples_full = state_.figures.samples_full;
    terms.units = state_.means->units();
    return terms;
  }

  void forget(const std::string& name) override { state_.pulls.forget(name); }
  void rename(const std::string& from, const std::string& to) override {
    state_.pulls.rename(from, to);
  }
  SharedBytes state(Bytes other) const override { return state_.state(other); }
  Result<ByteView> restore(ByteView state) override { return state_.restore(state); }

  Bytes take_votes() override { return std::exchange(votes_, {}); }
  Result<SignVector> recount(RoundId round, ByteView votes) override {
    const std::size_t size = sign_bytes(state_.dimension), count = votes.size() / size;
    if (!state_.carries() || count == 0 || count > kSavedVotesMax || votes.size() % size != 0)
      return VoteRule::recount(round, votes);
    std::vector<SignVector> signs(count, SignVector(state_.dimension));
    std::vector<const SignVector*> counted;
    for (SignVector& one : signs) {
      if (auto read = one.assign(votes.subspan(size * counted.size(), size)); !read)
        return read.error();
      counted.push_back(&one);
    }
    return state_.means->decide(counted, state_.dither(round)).signs;
  }

 private:
  RoundOutcome close_plain(RoundId round, Voters voters) {
    if (state_.carries())
      for (Voter* voter : voters) count(*voter, voter->weight);
    return close_by_tally(round, voters);
  }

  RoundOutcome close_carried(RoundId round, Voters voters) {
    // As in all rules, all votes count if none has a weight.
    const bool all = std::ranges::none_of(voters, &Voter::weight);
    std::vector<Voter*> trusted;
    std::vector<const SignVector*> votes;
    std::vector<PullWatch::Voter> pulling;
    for (Voter* voter : voters) {
      const auto samples =
          static_cast<double>(counted_samples(voter->data.samples, state_.figures.samples_full));
      if (voter->vote.pattern != 0)
        pulling.push_back({voter->name, &voter->signs, samples, double{voter->vote.loss}});
      if (!all && voter->weight == 0) continue;
      trusted.push_back(voter);
      votes.push_back(&voter->signs);
    }
    RoundOutcome outcome{state_.means->decide(votes, state_.dither(round)),
                         carried_statistics_of(round, trusted)};
    keep_votes(votes);
    state_.pulls.observe(pulling, outcome.majority.signs);
    return outcome;
  }

  void keep_votes(std::span<const SignVector* const> votes) {
    if (votes.size() > kSavedVotesMax || state_.dimension < kSavedVotesDimensionMin) return;
    votes_.reserve(votes.size() * sign_bytes(state_.dimension));
    for (const SignVector* vote : votes)
      votes_.insert(votes_.end(), vote->bytes().begin(), vote->bytes().end());
  }

  void weigh_samples(Voters voters) {
    std::vector<std::uint64_t> samples;
    for (const Voter* voter : voters) samples.push_back(voter->data.samples);
    state_.figures.samples_full = full_samples(samples);
    const double fleet = fleet_samples(samples, state_.figures.samples_full, job_.round.agents);
    state_.figures.weight_decay = double{default_weight_decay(job_, fleet)};
  }

  Overflows overflows_of(Voters voters) const {
    Overflows any(overflow_bytes(state_.dimension));
    for (const Voter* voter : voters) {
      const Overflows& own = voter->vote.overflows;
      if (voter->weight == 0 || own.size() != any.size()) continue;
      for (std::size_t i = 0; i < any.size(); ++i) any[i] |= own[i];
    }
    return any;
  }

  void compare(RoundId round, Voters voters, std::vector<Note>& notes) {
    std::vector<Disagreement::Voter> compared;
    for (const Voter* voter : voters) {
      if (voter->vote.agreement) compared.push_back({&voter->signs, *voter->vote.agreement});
    }
    Disagreement& disagreement = state_.figures.disagreement;
    disagreement.add(compared);
    if (!disagreement.found()) return;
    state_.begin_search();
    const bool throughout = disagreement.own - disagreement.between > Disagreement::kMeanExcess;
    notes.push_back(
        {NoteLevel::Info,
         mismatch_text(disagreement.between) +
             " of the gradient signs differ between agents, and " +
             mismatch_text(throughout ? disagreement.own : disagreement.highest) +
             " differ within a single agent " +
             (throughout ? "(between the halves of its batch, averaged over all agents)"
                         : "(between the halves of its batch, for the most consistent agent)") +
             ". From round " + std::to_string(round.value + 1 + VoteMeans::kProbes) +
             ", the run therefore uses the voting rule \"votes with a carry\" "
             "instead of plain majority voting"});
  }

  Job job_;
  CarryState state_;
  Bytes votes_;  // for take_votes()
};

}  // namespace

std::unique_ptr<VoteRule> make_carry_rule(const Job& job, std::size_t dimension,
                                          const Matrices& matrices) {
  return std::make_unique<CarryRule>(job, dimension, matrices);
}

std::unique_ptr<VoteEncoder> make_carry_encoder(const Job& job, std::size_t dimension) {
  return std::make_unique<CarryEncoder>(job, make_gradient_encoder(job, dimension));
}

}  // namespace signet
