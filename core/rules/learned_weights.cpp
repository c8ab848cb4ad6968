// Weights for the votes of another rule, learned from how often agents agree (VoterTrust). An agent
// that votes at random has weight 0, and the votes of one that is wrong in most signs count
// reversed.
#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/rules/makers.hpp"
#include "core/vote/voter_trust.hpp"

namespace signet {

namespace {

VoteVerdict verdict_by(const VoterTrust& trust, const std::string& name) {
  const int weight = trust.weight(name);
  if (weight != 0) return weight > 0 ? VoteVerdict::Counted : VoteVerdict::Reversed;
  return trust.rounds(name) < VoterTrust::kProbation ? VoteVerdict::Unproven : VoteVerdict::Random;
}

/// A closed round changes the weights of the next one, so that a vote is counted when it arrives.
class LearnedWeightsRule final : public VoteRule {
 public:
  explicit LearnedWeightsRule(std::unique_ptr<VoteRule> inner) : inner_(std::move(inner)) {}

  void open_round(Voters awaited) override {
    inner_->open_round(awaited);
    std::uint64_t total = 0;
    for (const Voter* voter : awaited)
      total += static_cast<std::uint64_t>(std::abs(trust_.weight(voter->name)));
    expect(std::max<std::uint64_t>(1, total));
  }
  void expect(std::uint64_t weight) override { inner_->expect(weight); }
  void add(Voter& voter, int weight) override {
    inner_->add(voter, weight * trust_.weight(voter.name));
    voter.verdict = verdict_by(trust_, voter.name);
  }
  bool can_decide() const override { return inner_->can_decide(); }

  RoundOutcome close(RoundId round, Voters voters, bool step) override {
    RoundOutcome outcome = inner_->close(round, voters, step);
    trust_.observe(round, named_signs(voters));
    for (Voter* voter : voters) voter->weight = trust_.weight(voter->name);
    return outcome;
  }
  VoteTerms terms(RoundId round) const override { return inner_->terms(round); }

  void forget(const std::string& name) override {
    inner_->forget(name);
    trust_.forget(name);
  }
  void rename(const std::string& from, const std::string& to) override {
    inner_->rename(from, to);
    trust_.rename(from, to);
  }

  SharedBytes state(Bytes other) const override {
    return inner_->state(join_state(other, trust_.state()));
  }
  Result<ByteView> restore(ByteView state) override {
    const auto rest = inner_->restore(state);
    if (!rest) return rest.error();
    const auto parts = split_state(*rest);
    if (!parts) return parts.error();
    if (auto restored = trust_.restore(parts->second); !restored) return restored.error();
    return parts->first;
  }
  Bytes take_votes() override { return inner_->take_votes(); }
  Result<SignVector> recount(RoundId round, ByteView votes) override {
    return inner_->recount(round, votes);
  }

 private:
  std::unique_ptr<VoteRule> inner_;
  VoterTrust trust_;
};

}  // namespace

std::unique_ptr<VoteRule> make_weighted_rule(const Job& job, std::size_t dimension,
                                             const Matrices& matrices) {
  return std::make_unique<LearnedWeightsRule>(make_majority_rule(job, dimension, matrices));
}

}  // namespace signet
