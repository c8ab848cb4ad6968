// Rotated votes, the rule for slow links. Each agent takes local steps, rotates their result, and
// sends its signs (RotatedEncoder). The coordinator counts them, rotates the count back, and takes
// the signs of the step from it (RotatedTally). The mismatches set the rate (RotatedRate).
//
// The coordinator's remainder is the sum of the agents' carries. Each update therefore says whose
// votes were counted, and each vote how many of them the carry has taken in. If the numbers differ,
// a carry was lost, and all carries and the remainder are reset. The same happens if a board stays
// away.
#include <algorithm>
#include <cstring>
#include <deque>
#include <utility>

#include "core/rules/counting_rule.hpp"
#include "core/rules/makers.hpp"
#include "core/rules/rotated_encoder.hpp"
#include "core/rules/rotated_screening.hpp"
#include "core/rules/rotated_state.hpp"
#include "core/rules/round_statistics.hpp"
#include "core/rules/sample_shares.hpp"
#include "core/rules/tensor_shapes.hpp"
#include "core/rules/weight_decay.hpp"

namespace signet {

namespace {

// The carries need some rounds to build up, so a board that keeps restarting must not prevent that.
constexpr std::uint64_t kRoundsBetweenResets = 10;
// With fewer, votes that are lost by chance cause so many resets that boards with separate classes
// lose five points. With ten, a board that counts in every eighth round spoils a regression.
constexpr std::uint32_t kMissedUntilReset = 5;

/// Votes are saved in place of the remainder, which has 32 bits for each parameter, if that halves
/// the writes. They need a file of their own, which costs more than it saves with a small model.
struct SavedVotes {
  static constexpr std::size_t kVotersMax = 16, kDimensionMin = std::size_t{1} << 15U;

  float unit = 0;
  std::uint32_t resets = 0;  // 1 if the round ends with a reset
  // The votes follow.
};

class RotatedRule final : public CountingRule {
 public:
  RotatedRule(const Job& job, std::size_t dimension, const Matrices& matrices)
      : CountingRule(rotated_count(dimension), job.round.agents),
        job_(job),
        dimension_(dimension),
        by_tensor_(!matrices.empty()),
        state_(or_one_tensor(matrices, dimension), job.seed) {}

  /// The size limit needs all votes, so they are weighed and counted at the end.
  void add(Voter& /*voter*/, int /*weight*/) override {}

  RoundOutcome close(RoundId round, Voters voters, bool step) override {
    RoundOutcome outcome;
    const std::vector<VoteVerdict> verdicts = verdicts_on(voters, state_, job_);
    weigh(voters, verdicts);
    const std::vector<Voter*> trusted = complete(voters);
    outcome.of_rotated = tally().majority();
    outcome.majority = {SignVector(dimension_), {}, outcome.of_rotated->margin};
    outcome.statistics = statistics_of(round, trusted);
    votes_.clear();
    state_.counted = {};
    if (!step) return outcome;
    decide(round, trusted, outcome);
    weigh_samples(voters);
    follow_carries(trusted, outcome.notes);
    follow_absences(outcome.notes);
    watch_pulls(round, voters, verdicts, outcome.majority.signs);
    if (is_reset_due(round.next())) reset(round.next());
    if (outcome.statistics.mismatches) keep_votes(round, trusted);
    return outcome;
  }

  VoteTerms terms(RoundId /*round*/) const override {
    const RotatedState::Figures& figures = state_.figures;
    return {.weight_decay = static_cast<float>(figures.weight_decay),
            .samples_full = figures.samples_full,
            .reset = figures.reset,
            .by_tensor = by_tensor_,
            .receipt = {state_.counted, figures.unit, figures.worth}};
  }

  void forget(const std::string& name) override { state_.pulls.forget(name); }
  void rename(const std::string& from, const std::string& to) override {
    state_.pulls.rename(from, to);
  }
  SharedBytes state(Bytes other) const override { return state_.state(other); }
  Result<ByteView> restore(ByteView state) override { return state_.restore(state); }

  Bytes take_votes() override { return std::exchange(votes_, {}); }
  Result<SignVector> recount(RoundId round, ByteView votes) override {
    const std::size_t rotated = rotated_count(dimension_), size = sign_bytes(rotated);
    SavedVotes saved;
    if (votes.size() <= sizeof saved) return VoteRule::recount(round, votes);
    std::memcpy(&saved, votes.data(), sizeof saved);
    const ByteView rows = votes.subspan(sizeof saved);
    if (rows.size() % size != 0 || rows.size() / size > SavedVotes::kVotersMax)
      return VoteRule::recount(round, votes);
    std::vector<SignVector> signs(rows.size() / size, SignVector(rotated));
    std::vector<const SignVector*> counted;
    for (SignVector& one : signs) {
      if (auto read = one.assign(rows.subspan(size * counted.size(), size)); !read)
        return read.error();
      counted.push_back(&one);
    }
    SignVector outcome = state_.tally.decide(round, counted, saved.unit).outcome;
    if (saved.resets != 0) state_.tally.clear_remainder();
    return outcome;
  }

 private:
  void weigh(Voters voters, std::span<const VoteVerdict> verdicts) {
    // Otherwise all votes count, as in the other rules.
    const bool leaves_out = std::ranges::count(verdicts, VoteVerdict::Counted) > 0;
    for (std::size_t j = 0; j < voters.size(); ++j) {
      voters[j]->verdict = leaves_out ? verdicts[j] : VoteVerdict::Counted;
      count(*voters[j], voters[j]->verdict == VoteVerdict::Counted ? 1 : 0);
    }
  }

  void decide(RoundId round, Voters trusted, RoundOutcome& outcome) {
    std::vector<const SignVector*> votes;
    std::vector<AgentId> agents;
    for (const Voter* voter : trusted) {
      votes.push_back(&voter->signs);
      agents.push_back(voter->id);
    }
    std::ranges::sort(agents);
    state_.counted = AgentSet::of(agents);
    state_.figures.unit = common_unit(trusted);
    RotatedTally::Decision decision = state_.tally.decide(round, votes, state_.figures.unit);
    state_.figures.worth = decision.worth;
    outcome.majority.signs = std::move(decision.outcome);
    if (decision.with_last_outcome)
      outcome.statistics.mismatches = {decision.between_votes, *decision.with_last_outcome};
  }

  /// An agent that has not heard of the last reset learns of it with this round's update.
  void follow_carries(Voters trusted, std::vector<Note>& notes) {
    for (const Voter* voter : trusted) {
      const CarryHistory& history = voter->vote.history;
      const std::uint32_t in_carry = history.reset == state_.figures.reset ? history.votes : 0;
      const std::uint32_t in_remainder = state_.boards[voter->id].votes++;
      if (in_carry == in_remainder || std::exchange(state_.figures.wants_reset, 1U) != 0) continue;
      notes.push_back({NoteLevel::Info,
                       "agent " + voter->name +
                           " has lost its carry, as after a restart, so all carries begin anew",
                       true});
    }
  }

  /// A carry is about its board's last gradient. As a part of the remainder, it stands in for that
  /// board for a few rounds, but later it pulls the model in an outdated direction.
  void follow_absences(std::vector<Note>& notes) {
    for (auto& [agent, board] : state_.boards) {
      board.missed = board.votes == 0 || state_.counted.contains(agent) ? 0 : board.missed + 1;
      if (board.missed < kMissedUntilReset || std::exchange(state_.figures.wants_reset, 1U) != 0)
        continue;
      notes.push_back({NoteLevel::Info,
                       "no vote of a board has counted for " + std::to_string(board.missed) +
                           " rounds, so all carries begin anew",
                       true});
    }
  }

  /// The remainder has gathered the bias of a new suspect.
  void watch_pulls(RoundId round, Voters voters, std::span<const VoteVerdict> verdicts,
                   const SignVector& outcome) {
    std::deque<SignVector> samples;
    std::vector<PullWatch::Voter> watched;
    for (std::size_t j = 0; j < voters.size(); ++j) {
      if (verdicts[j] != VoteVerdict::Counted && verdicts[j] != VoteVerdict::Pulling) continue;
      const Voter& voter = *voters[j];
      samples.push_back(state_.sample.undo(state_.tally.rotation(), round, voter.signs));
      const std::uint64_t weight = counted_samples(voter.data.samples, state_.figures.samples_full);
      watched.push_back({voter.name, &samples.back(), static_cast<double>(weight)});
    }
    const auto suspects = state_.pulls.observe(watched, state_.sample.take(outcome));
    if (!suspects.empty()) state_.figures.wants_reset = 1;
  }

  bool is_reset_due(RoundId round) const {
    const RoundId last = state_.figures.reset;
    const bool may_reset = last == RoundId{0} || round.value >= last.value + kRoundsBetweenResets;
    return state_.figures.wants_reset != 0 && may_reset;
  }

  void reset(RoundId round) {
    state_.figures.reset = round;
    state_.figures.wants_reset = 0;
    for (auto& [agent, board] : state_.boards) board.votes = board.missed = 0;
    state_.tally.clear_remainder();
  }

  /// Absent boards count too, because the carries of the others depend on their shares.
  void weigh_samples(Voters voters) {
    for (const Voter* voter : voters) state_.boards[voter->id].samples = voter->data.samples;
    std::vector<std::uint64_t> samples;
    for (const auto& [agent, board] : state_.boards) samples.push_back(board.samples);
    state_.figures.samples_full = full_samples(samples);
    const double fleet = fleet_samples(samples, state_.figures.samples_full, job_.round.agents);
    state_.figures.weight_decay = double{default_weight_decay(job_, fleet)};
  }

  /// Needs a saved state of an earlier round to count them again.
  void keep_votes(RoundId round, Voters trusted) {
    if (trusted.size() > SavedVotes::kVotersMax || dimension_ < SavedVotes::kDimensionMin) return;
    const SavedVotes saved{state_.figures.unit, state_.figures.reset == round.next() ? 1U : 0U};
    votes_ = to_bytes(std::as_bytes(std::span(&saved, 1)));
    for (const Voter* voter : trusted)
      votes_.insert(votes_.end(), voter->signs.bytes().begin(), voter->signs.bytes().end());
  }

  Job job_;
  std::size_t dimension_;
  bool by_tensor_;
  RotatedState state_;
  Bytes votes_;  // for take_votes()
};

}  // namespace

std::unique_ptr<VoteRule> make_rotated_rule(const Job& job, std::size_t dimension,
                                            const Matrices& matrices) {
  return std::make_unique<RotatedRule>(job, dimension, matrices);
}

std::unique_ptr<VoteEncoder> make_rotated_encoder(const Job& job, std::size_t dimension) {
  return std::make_unique<RotatedEncoder>(job, dimension);
}

}  // namespace signet
