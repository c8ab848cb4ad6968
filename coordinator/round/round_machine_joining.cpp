// Joining and leaving: hello, heartbeat, catching up, goodbye.
#include <algorithm>
#include <bit>
#include <utility>

#include "coordinator/round/file_server.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/far_timers.hpp"

namespace signet {

void RoundMachine::await_boards(BoardWait wait, Instant now) {
  out_.set_serving(wait.serving);
  if (begun()) wait.names.clear();
  // Boards may have been given up while the run was stopped.
  for (const auto& [name, member] : roster_.members()) {
    const bool is_forgotten = member.marks.of_job && !wait.own.contains(name);
    if (member.marks.released || is_forgotten || wait.revoked.contains(name)) release(name);
  }
  admission_.awaited() = AwaitedBoards(std::move(wait), job_.round, now);
}

void RoundMachine::release(const std::string& name) {
  admission_.expected().remove(name);
  admission_.awaited().release(name);
  if (Member* member = roster_.find_name(name)) member->marks.released = true;
}

void RoundMachine::on(Instant now, const BoardReleased& event) {
  release(event.name);
  save_marks();
  wait_for_fewer(now);
}

void RoundMachine::on(Instant /*now*/, const WaitOver& /*event*/) {
  admission_.awaited().end_wait(out_);
}

// A board gives up its connection after round.silence_s, and pauses some time after that.
void RoundMachine::on(Instant now, const Slept& event) {
  if (event.time > job_.round.silence + std::chrono::seconds(15)) expect_far_boards(now, true);
}

void RoundMachine::expect_far_boards(Instant now, bool was_away) {
  if (!begun() || finished()) return;
  for (const auto& [name, member] : roster_.members()) {
    if (!member.marks.is_far || member.marks.released) continue;
    const bool is_cut_off = member.live() ? was_away : member.lost() && !member.was_expected;
    if (!is_cut_off && !(was_away && admission_.expected().has(name))) continue;
    admission_.expected().add_far(name, now + kFarReturn);
    roster_.find_name(name)->was_expected = true;
  }
}

void RoundMachine::try_begin(Instant now) {
  if (phase_ != Phase::Gathering) return;
  if (admission_.is_complete(now)) return begin(now);
  if (roster_.live_count() > 0) return;
  if (auto why = admission_.awaited().failure()) {
    out_.note(NoteLevel::Warning, *why);
    end_.give_up(now, *std::move(why));
    finish();
  }
}

void RoundMachine::join(Instant now, const PeerId& peer, const Hello& hello,
                        const std::string& key_name) {
  if (!admission_.check_hello(now, peer, hello, key_name)) return;
  const bool has_replica = hello.run == run_;
  const bool too_late = phase_ == Phase::Finishing && !hello.ready && !has_replica;
  // This agent was started again after it had exited at the end. It waits for the next run, because
  // another goodbye would make it exit again.
  if (too_late && end_.has_left(key_name.empty() ? hello.name : key_name))
    return out_.send(peer, Refuse{RefusalReason::NotBegun, "the run is over", {}});
  const std::size_t live_before = roster_.live_count();
  const Admission::Claim claim = admission_.claim_name(now, peer, hello, key_name);
  // This agent takes no part in the end, and is told before it loads its data.
  if (too_late) out_.send(peer, end_.goodbye(evaluations_.round_to_keep()));
  // If the peer had another name before, the open round may have waited for that agent.
  if (phase_ == Phase::Voting) try_close(now);
  Member* member = admission_.admit(now, peer, claim);
  if (member == nullptr) return;
  member->job_digests = hello.job_digests;
  // An agent that returns after the end is asked to confirm it like all others.
  if (phase_ == Phase::Finishing && roster_.live_count() > live_before && has_replica)
    end_.add_agent();
  if (!hello.ready) merger_.excuse(*member);
  // A late hello that was meant for an earlier run lacks the figures to begin this one with.
  if (hello.ready && (begun() || !hello.late)) return become_ready(now, *member, hello);
  out_.send(peer, welcome_for(*member));
}

// The open round, or the end of the run, may have waited for this agent.
void RoundMachine::wait_for_fewer(Instant now) {
  if (phase_ == Phase::Voting) try_close(now);
  if (phase_ == Phase::Finishing) try_finish(now);
}

void RoundMachine::on(Instant /*now*/, const PeerGone& event) {
  roster_.disconnect(event.peer);
}

void RoundMachine::become_ready(Instant now, Member& member, const Hello& hello) {
  const bool was_ready = member.ready();
  const bool returns =
      phase_ == Phase::Voting && member.known() && !(was_ready && member.awaited());
  // If all boards were lost, it was probably the coordinator's network that failed.
  if (returns && roster_.ready_count() == 0) expect_far_boards(now, false);
  member.was_expected = false;
  const bool has_new_mark =
      std::exchange(member.marks.is_far, hello.far) != hello.far || (hello.far && !member.known());
  if (admission_.defer_data(member, hello)) return;
  if (!admission_.accept_data(now, member, hello, normalisation_)) return wait_for_fewer(now);
  if (has_new_mark && begun()) save_marks();
  if (!was_ready) member.statistics.on_return(now);
  if (hold_.is_available() && !member.marks.of_job &&
      awaited_boards().own().contains(member.name)) {
    member.marks.of_job = true;
    if (begun()) save_marks();
  }
  // Otherwise the rounds of the others may fill a slow link, and it never catches up. A board that
  // keeps crashing must not set the pace, so it gets the next such wait only after a counted vote.
  const bool gets_wait = returns && !std::exchange(member.has_used_return, true);
  if (admission_.expected().remove(member.name) || gets_wait) {
    roster_.await(member);
    // The agent has to catch up before it votes, so the deadline starts again.
    round_.deadline = std::max(round_.deadline, now + deadline_length_);
  }
  if (phase_ == Phase::Gathering) {
    try_begin(now);
    if (phase_ != Phase::Gathering || !member.live()) return;
  }
  out_.send(member.peer(), welcome_for(member));
  if (phase_ != Phase::Finishing) return;
  if (!was_ready && hello.run != run_) end_.add_agent();  // others were counted when they joined
  out_.send(member.peer(), end_.goodbye(evaluations_.round_to_keep()));
}

Welcome RoundMachine::welcome_for(const Member& member) const {
  Welcome welcome = admission_.welcome_for(member);
  if (begun()) welcome.normalisation = *normalisation_;
  welcome.terms = terms_of(replica_.next_round());
  if (begun() && merger_.tensors()) welcome.tensors = merger_.tensors_for_agents();
  return welcome;
}

void RoundMachine::on(Instant now, const AgentRevoked& event) {
  release(event.name);
  save_marks();
  admission_.stop_waiting(event.name);
  rule_->forget(event.name);  // a later agent with this name is another one
  first_votes_.forget(event.name);
  evaluations_.forget(event.name);
  Member* member = roster_.find_name(event.name);
  if (member != nullptr && member->live()) roster_.leave(*member);
  wait_for_fewer(now);
}

void RoundMachine::on(Instant /*now*/, const AgentRenamed& event) {
  admission_.awaited().rename(event.from, event.to);
  Member* member = roster_.rename(event.from, event.to);
  if (member == nullptr) return;
  out_.note(NoteLevel::Info, "agent " + event.from + " is called " + event.to + " from now on");
  admission_.expected().rename(event.from, event.to);
  rule_->rename(event.from, event.to);
  first_votes_.rename(event.from, event.to);
  evaluations_.rename(event.from, event.to);
  out_.add(RenameSavedAgent{event.from, event.to});
}

void RoundMachine::on_message(Instant /*now*/, const PeerId& peer, const CatchUpRequest& request) {
  Member* member = roster_.find(peer);
  if (member == nullptr || !begun())
    return out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                              replica_.next_round()});
  // The agent requests the update for its last vote: it did not arrive.
  if (request.has_replica && member->statistics.votes() > 0 &&
      request.next_round == member->vote.round)
    member->statistics.on_missed_update();
  const bool replaces_replica = !request.continues_snapshot() && !request.has_replica &&
                                request.run == run_ && !fetches_start(*member);
  if (replaces_replica && !member->statistics.is_resyncing()) {
    member->statistics.on_resync();
    if (std::has_single_bit(member->statistics.resyncs()))
      out_.note_on_agent(AgentTopic::Snapshot, NoteLevel::Info,
                         "agent " + member->name + " fetches the current model");
  }
  for (auto& frames : catch_up_.answer(request, replica_, deadline_ms()))
    out_.add(SendTo{peer, std::move(frames)});
}

void RoundMachine::on_message(Instant /*now*/, const PeerId& peer, const FileRequest& request) {
  if (roster_.find(peer) != nullptr)
    return out_.send(peer, merger_.tensors() ? answer_file_request(
                                                   merger_.constants_file(request.digest), request)
                                             : answer_file_request(job_, request));
  out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                     replica_.next_round()});
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Heartbeat& beat) {
  Member* member = roster_.find(peer);
  if (member == nullptr)
    return out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                              replica_.next_round()});
  const bool busy = beat.activity == Activity::Training || beat.activity == Activity::CatchingUp;
  member->board = {.busy = busy, .heat_c = beat.heat_c, .load = beat.load};
  Heartbeat answer = admission_.heartbeat_for(*member);
  // The run may wait for other boards for weeks, and tells this one when it goes on.
  const bool stands_still = phase_ == Phase::Voting && member->answered() &&
                            now - round_.opened >= std::chrono::minutes(1);
  if (phase_ == Phase::Gathering || stands_still) answer.quiet_s = kQuietMaxS;
  roster_.set_quiet(*member,
                    with_wake_up(std::chrono::seconds(std::min(beat.quiet_s, answer.quiet_s))));
  out_.send(peer, answer);
  // Repeats the end of the run until the agent confirms it, because it may have been lost.
  if (phase_ == Phase::Finishing) out_.send(peer, end_.goodbye(evaluations_.round_to_keep()));
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Goodbye& goodbye) {
  Member* member = roster_.find(peer);
  if (member == nullptr) return;
  if (!end_.confirm(member->name, goodbye)) admission_.note_goodbye(now, *member, goodbye);
  roster_.leave(*member);
  wait_for_fewer(now);
}

}  // namespace signet
