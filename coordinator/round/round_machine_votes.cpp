// Checking and counting a vote.
#include <algorithm>
#include <utility>

#include "coordinator/round/attendance.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/round/vote_counts.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/rules/table.hpp"
#include "core/signs/carry.hpp"
#include "core/wire/reasons.hpp"

namespace signet {

namespace {

Answer answer_of(const Vote& vote) {
  if (vote.abstention == Abstention::None) return Answer::Vote;
  return vote.abstention == Abstention::Paused ? Answer::Pause : Answer::Abstention;
}

}  // namespace

std::size_t RoundMachine::vote_signs_count() const {
  return vote_dimension(job_, replica_.signs_count());
}

std::optional<Refuse> RoundMachine::objection_to(const Member& member, const Vote& vote) const {
  const auto no = [this](RefusalReason reason, std::string text) {
    return Refuse{reason, std::move(text), replica_.next_round()};
  };
  const RoundId open = replica_.next_round();
  if (vote.run != run_)
    return no(RefusalReason::WrongRun,
              "a vote of run " + to_hex(vote.run.value) + "; this is run " + to_hex(run_.value));
  if (!begun() || !member.ready()) return no(RefusalReason::NotBegun, "no round is open yet");
  if (vote.round < open || phase_ == Phase::Finishing)
    return no(RefusalReason::LateVote, "round " + std::to_string(vote.round.value) +
                                           " is closed; round " + std::to_string(open.value) +
                                           " is open");
  if (vote.round > open)
    return no(RefusalReason::EarlyVote, "round " + std::to_string(vote.round.value) +
                                            " is not open yet; round " +
                                            std::to_string(open.value) + " is open");
  if (member.answered_finally())
    return no(RefusalReason::RepeatedVote, "already voted in this round");
  if (vote.digest != replica_.digest())
    return no(RefusalReason::WrongDigest,
              "voted on the model " + to_hex(vote.digest) + ", but the model of round " +
                  std::to_string(open.value) + " is " + to_hex(replica_.digest()));
  if (vote.abstention != Abstention::None) return std::nullopt;
  if (vote.signs.size() != sign_bytes(vote_signs_count()))
    return no(RefusalReason::Malformed, "the vote has " + counted(vote.signs.size(), "byte") +
                                            " of signs, but this model needs " +
                                            std::to_string(sign_bytes(vote_signs_count())) +
                                            "; check the agent's software and RAM");
  if (!vote.overflows.empty() && vote.overflows.size() != overflow_bytes(replica_.signs_count()))
    return no(
        RefusalReason::Malformed,
        "the vote has the wrong size for this model (in its part 'overflows'); check the agent's "
        "software and RAM");
  if (!vote.abstained.empty() && job_.training.zero != ZeroRule::Abstain)
    return no(RefusalReason::Malformed,
              "the agent abstained on some parameters, but the job does not set training.zero = "
              "'abstain'");
  return std::nullopt;
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Vote& vote) {
  Member* member = roster_.find(peer);
  if (member == nullptr)
    return out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                              replica_.next_round()});
  if (auto objection = objection_to(*member, vote)) {
    const RefusalReason reason = objection->reason;
    member->statistics.on_refusal(reason);
    ++round_.refused;
    out_.refuse(peer, std::move(*objection));
    if (reason == RefusalReason::LateVote) note_late(now, *member, vote.round);
    if (reason == RefusalReason::Malformed) wait_no_longer(now, *member);
    return;
  }
  if (vote.abstention == Abstention::Paused && vote.hindrance == Hindrance::Rest)
    return wait_through_rest(*member, vote);
  count_vote(now, *member, vote);
  try_close(now);
}

/// A rest is no answer, because the vote follows it. The round gets the time for one rest.
void RoundMachine::wait_through_rest(Member& member, const Vote& vote) {
  member.statistics.on_rest(printable(vote.reason));
  roster_.await(member);
  if (!round_.has_rest) round_.deadline += kRestsPerGradient * deadline_length_;
  round_.has_rest = true;
}

void RoundMachine::count_vote(Instant now, Member& member, const Vote& vote) {
  const bool follows_pause = member.paused();
  take_answer(now, member, vote);
  if (!member.voted()) return count_abstention(member, vote, follows_pause);
  member.statistics.on_vote(vote, member.signs);
  member.keep(vote, vote_signs_count());
  rule_->add(member, 1);
}

/// What votes and abstentions have in common.
void RoundMachine::take_answer(Instant now, Member& member, const Vote& vote) {
  const Answer answer = answer_of(vote);
  // Pauses, and the answers that follow them, do not show how long a gradient takes.
  if (!member.paused() && answer != Answer::Pause)
    member.statistics.on_response(now - round_.opened);
  roster_.answer(member, answer);
  const bool was_last = roster_.missing_count() == 0 && now > round_.last_answer;
  member.statistics.on_answer(now, vote.round, was_last ? now - round_.last_answer : Duration{});
  round_.last_answer = now;
  epsilon_reported_ = std::max(epsilon_reported_, double{vote.epsilon.value_or(0)});
}

void RoundMachine::count_abstention(Member& member, const Vote& vote, bool follows_pause) {
  member.statistics.on_abstention(vote, follows_pause);
  member.keep(vote, vote_signs_count());
  if (vote.abstention == Abstention::BudgetSpent) ++round_.without_budget;
  const std::uint64_t count = member.statistics.abstentions();
  if (follows_pause || !std::has_single_bit(count)) return;  // logged at powers of two only
  out_.note_on_agent(AgentTopic::Abstained, member.paused() ? NoteLevel::Info : NoteLevel::Warning,
                     "agent " + member.name + " abstained in round " +
                         std::to_string(vote.round.value) + ": " + vote.reason + " (" +
                         std::to_string(count) + " so far)");
}

/// For the round that closes.
void RoundMachine::count_voters() {
  const RoundId round = replica_.next_round();
  std::size_t voters = 0;
  bool has_new_voter = false;
  for (Member* member : roster_.participants()) {
    if (member->voted() && member->verdict == VoteVerdict::Counted) member->has_used_return = false;
    if (!member->voted() || has_shrunken_log(*member, awaited_boards())) continue;
    ++voters;
    has_new_voter = has_new_voter || member->statistics.voted_until() != round;
    member->statistics.on_voted_round(round);
  }
  if (last_voters_ == voters && !has_new_voter) return;
  last_voters_ = voters;
  std::vector<VoteCount> counts;
  for (const auto& [name, member] : roster_.members())
    if (member.statistics.voted_rounds() > 0)
      counts.push_back(
          {member.id.value, member.statistics.voted_rounds(), member.statistics.voted_until()});
  out_.add(SaveVoteCounts{pack_vote_counts(counts, counted_from_, round.next())});
}

// An agent that sends invalid messages would delay each round until its deadline. Rounds wait for
// it again after its next valid vote.
void RoundMachine::wait_no_longer(Instant now, Member& member) {
  if (!member.awaited()) return;
  roster_.give_up(member);
  try_close(now);
}

void RoundMachine::note_late(Instant now, Member& member, RoundId voted) {
  member.statistics.on_late();
  if (phase_ != Phase::Voting) return;
  // The vote was fast enough, but the round did not wait for this agent, for example because it has
  // just joined: later rounds do. Slower agents may still vote, but rounds do not wait for them.
  const std::uint64_t ago = replica_.next_round().value - voted.value;
  if (ago > earlier_opened_.size()) return;
  const Instant opened = earlier_opened_[earlier_opened_.size() - static_cast<std::size_t>(ago)];
  if (now - opened < deadline_length_) roster_.await(member);
}

}  // namespace signet
