#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/events.hpp"
#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/base/shared_bytes.hpp"
#include "core/job/job.hpp"
#include "core/optim/rate_controller.hpp"
#include "core/vote/majority_tally.hpp"
#include "core/vote/vote_feedback.hpp"
#include "core/vote/voter_trust.hpp"

namespace signet {

/// The votes of the open round, in the order of the names. The views last as long as the members.
std::vector<VoterTrust::Voter> voters_of_round(const Roster::Participants& participants);

/// Counts the votes of a round, each with the weight of its agent.
///
/// All weights are 1 if the job says so. Otherwise they are learned from how often the agents agree
/// with each other (VoterTrust): an agent that votes at random has weight 0, and the votes of one
/// that is wrong in most signs count reversed. A closed round changes the weights of the next one,
/// so that a vote can be counted when it arrives.
///
/// If the job says so, the outcome includes what earlier majorities left out (VoteFeedback).
class WeightedTally {
 public:
  /// `seed`: of the job, for the feedback.
  WeightedTally(VoteWeights weights, std::size_t dimension, std::size_t agents,
                FeedbackKind feedback = FeedbackKind::None, std::uint64_t seed = 0);

  /// Removes all votes. `participants` are those of the new round.
  void open_round(const Roster::Participants& participants);
  /// Counts member.signs, which must not change until the next open_round(). Sets member.weight.
  void add(Member& member);
  /// In place of add(), for a vote that gets no weight in this round.
  static void leave_out(Member& member) { member.weight = 0; }
  /// False if only reversed votes, or none, have a weight: they cannot decide a step.
  bool can_decide(const Roster::Participants& participants) const;
  /// The outcome of the round. If no vote has a weight, all count equally. Without a `step`, the
  /// feedback takes no part and does not change.
  Majority majority(const Roster::Participants& participants, bool step = true);
  /// Null if the job has none.
  VoteFeedback* feedback() { return feedback_ ? &*feedback_ : nullptr; }
  const VoteFeedback* feedback() const { return feedback_ ? &*feedback_ : nullptr; }
  /// True if the agent's figures (loss, estimates for the rate) count, too. Needs majority().
  bool trusts(const Member& member) const { return member.weight > 0 || counts_equally_; }

  /// Learns the weights of the next round. Returns log lines for agents whose votes begin or cease
  /// to count, or to count reversed.
  std::vector<Note> learn(RoundId closed, const Roster::Participants& participants);
  void forget(std::string_view name) { trust_.forget(name); }
  void rename(std::string_view from, const std::string& to) { trust_.rename(from, to); }

  /// SaveRound::controller: the state of the rate controller, the weights if they are learned, and
  /// the feedback if there is one.
  SharedBytes state_with(const RateController& controller) const;
  /// Fails with Corrupt on other bytes.
  Status restore_with(RateController& controller, ByteView state);

 private:
  bool learns() const { return weights_ != VoteWeights::Equal; }
  Bytes rate_and_weights(const RateController& controller) const;
  Status restore_rate_and_weights(RateController& controller, ByteView state);

  VoteWeights weights_;
  MajorityTally tally_;
  VoterTrust trust_;
  std::optional<VoteFeedback> feedback_;
  bool counts_equally_ = false;  // in this round, whatever the weights are
};

}  // namespace signet
