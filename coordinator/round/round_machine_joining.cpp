// Joining and leaving: hello, heartbeat, catching up, goodbye.
#include <algorithm>
#include <utility>

#include "coordinator/round/data_terms.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/digest.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

// Logged failures per agent, because each may have another cause.
constexpr std::uint64_t kFailuresLogged = 64;
// Limits the messages that hellos of one agent cause to another one.
constexpr Duration kCheckEvery = std::chrono::milliseconds(100);
// A board does not return to its old connection after it has opened a new one. Up to two returns
// may be delayed messages.
constexpr unsigned kReturnsOfTwo = 3;
constexpr Duration kTwoFor = std::chrono::minutes(5);

}  // namespace

void RoundMachine::on_message(Instant now, const PeerId& peer, const Hello& hello) {
  join(now, peer, hello, false);
}

void RoundMachine::join_with_key(Instant now, const PeerId& peer, Hello hello,
                                 const std::string& name) {
  if (!hello.name.empty() && hello.name != name)
    return refuse(peer, {RefusalReason::NameMismatch,
                         "this board's key is enrolled as '" + name + "', and it calls itself '" +
                             hello.name + "'; leave the name out of its configuration",
                         {}});
  hello.name = name;
  join(now, peer, hello, true);
}

void RoundMachine::join(Instant now, const PeerId& peer, const Hello& hello, bool proven) {
  if (hello.protocol_max < kProtocolOldest || hello.protocol_min > kProtocol)
    return refuse(peer, {RefusalReason::Protocol,
                         "this coordinator speaks protocol " + std::to_string(kProtocolOldest) +
                             " to " + std::to_string(kProtocol) + ", agent '" + hello.name +
                             "' speaks " + std::to_string(hello.protocol_min) + " to " +
                             std::to_string(hello.protocol_max) + "; update the older one",
                         {}});
  // After two missed heartbeats, the old session counts as dead, and its name is free. An agent
  // with a key need not wait.
  const bool shared = proven && two_boards(now, peer, hello.name);
  const Duration taken_for = proven && !shared ? Duration::zero() : job_.round.heartbeat * 5 / 2;
  const std::size_t live_before = roster_.live_count();
  // This agent takes no part in the end, and is told before it loads its data.
  const bool has_replica = hello.run == run_;
  if (phase_ == Phase::Finishing && !hello.ready && !has_replica) send(peer, final_goodbye());
  auto joined = roster_.join(peer, hello.name, now, taken_for);
  // If the peer had another name before, the open round may have waited for that agent.
  if (phase_ == Phase::Voting) try_close(now);
  if (!joined) {
    const bool taken = joined.error().kind == ErrorKind::Denied;
    if (taken) check_holder(now, hello.name);
    if (taken && !shared) note_claim(now, *roster_.find_name(hello.name));
    const std::string why = taken && shared ? "another board uses the key of '" + hello.name +
                                                  "', too, as after copying an SD card; on one of "
                                                  "both delete the key file, and join with a new "
                                                  "token (signet token)"
                                            : joined.error().message;
    return refuse(peer, {taken ? RefusalReason::NameTaken : RefusalReason::Malformed, why, {}});
  }
  // An agent that returns after the end is asked to confirm it like all others.
  if (phase_ == Phase::Finishing && roster_.live_count() > live_before && has_replica)
    ++summary_.agents;
  (*joined)->proven = proven;
  (*joined)->one_connection = hello.one_connection;
  (*joined)->sends_tensors = hello.sends_tensors;
  if (!hello.ready) merger_.excuse(**joined);
  // A late hello that was meant for an earlier run lacks the figures to begin this one with.
  if (hello.ready && (begun() || !hello.late)) return become_ready(now, **joined, hello);
  send(peer, welcome_for(**joined));
}

bool RoundMachine::shares_key(const Member& member, Instant now) {
  return member.returns >= kReturnsOfTwo && now - member.returned < kTwoFor;
}

/// If two connections with one key repeatedly take the name from each other, the current one keeps
/// it from the third time on, as long as it sends messages.
bool RoundMachine::two_boards(Instant now, const PeerId& peer, const std::string& name) {
  Member* member = roster_.find_name(name);
  if (member == nullptr || !member->live || member->peer == peer) return false;
  if (shares_key(*member, now)) {
    member->returned = now;
    return true;
  }
  if (now - member->returned >= kTwoFor) member->returns = 0;
  if (std::exchange(member->displaced, member->peer) != peer) return false;
  member->returned = now;
  if (++member->returns != kReturnsOfTwo) return false;
  note(NoteLevel::Warning,
       "two boards use the key of agent " + name +
           ", as after copying an SD card, and only one of them can vote: on one "
           "delete the key file, and join with a new token (signet token)");
  return true;
}

bool RoundMachine::shares_name(const Member& member, Instant now) {
  return member.contested && now - member.last_claim < kTwoFor;
}

/// A board that was switched off and on asks for its own name, and gets it when its old session
/// counts as dead. If the holder still sends messages then, there are two boards.
void RoundMachine::note_claim(Instant now, Member& holder) {
  if (!holder.claimed || now - holder.last_claim >= kTwoFor) {
    holder.claimed = now;
    holder.contested = false;
  }
  holder.last_claim = now;
  if (holder.contested || holder.last_heard - *holder.claimed < job_.round.heartbeat * 5 / 2)
    return;
  holder.contested = true;
  note(NoteLevel::Warning, "another agent named " + holder.name +
                               " wants to join, and cannot: give each board a name of its own "
                               "(--name, or name in its configuration)");
}

// The open round, or the end of the run, may have waited for this agent.
void RoundMachine::wait_for_fewer(Instant now) {
  if (phase_ == Phase::Voting) try_close(now);
  if (phase_ == Phase::Finishing) try_finish(now);
}

// An agent whose name is taken repeats its hello soon. A message to the holder of the name shows by
// then whether it is still connected; a connected agent never loses its name.
void RoundMachine::check_holder(Instant now, const std::string& name) {
  Member& holder = *roster_.find_name(name);
  if (holder.last_check && now - *holder.last_check < kCheckEvery) return;
  holder.last_check = now;
  send(holder.peer, heartbeat_for(holder));
}

void RoundMachine::on(Instant /*now*/, const PeerGone& event) {
  roster_.disconnect(event.peer);
}

Result<DataSummary> RoundMachine::fit_data(const DataSummary& data, const Member& member) const {
  std::vector<const DataSummary*> others;
  for (const Member* other : roster_.participants())
    if (other != &member && other->live && other->ready) others.push_back(&other->data);
  return fit_to_run(data, data_terms(job_, normalisation_, others));
}

void RoundMachine::become_ready(Instant now, Member& member, const Hello& hello) {
  auto data = fit_data(hello.data, member);
  if (!data) {
    ++member.refusals[static_cast<std::size_t>(RefusalReason::DataMismatch)];
    refuse(
        member.peer,
        {RefusalReason::DataMismatch, "agent '" + member.name + "' " + data.error().message, {}});
    roster_.leave(member);
    return wait_for_fewer(now);
  }
  const bool was_ready = member.ready;
  member.last_failure.clear();
  member.data = *std::move(data);
  roster_.mark_ready(member);
  note_no_holdout(member);
  if (member.joins == 0) note_all(DataComparison::check_few_samples(job_, member));
  // Growing data would be saved often; a trainer brings its samples after the agent joined.
  const bool unsaved = !was_ready || member.saved_samples == 0;
  if (unsaved && member.saved_samples != member.data.samples) save_agent(member);
  if (!was_ready) {
    // Only an agent whose trainer is not connected yet has no samples.
    const std::string with = member.data.samples > 0
                                 ? " with " + std::to_string(member.data.samples) + " samples"
                                 : "; its trainer is not connected yet";
    if (is_power_of_two(++member.joins))
      note(NoteLevel::Info,
           "agent " + member.name + " joined" + with +
               (member.joins > 2 ? " (" + counted(member.joins, "time") + ")" : ""));
  }
  if (expected_.remove(member.name)) {
    roster_.await(member);
    // The agent has to catch up before it votes, so the deadline starts again.
    round_.deadline = std::max(round_.deadline, now + deadline_length());
  }
  if (phase_ == Phase::Gathering && roster_.ready_count() >= job_.round.agents) return begin(now);
  send(member.peer, welcome_for(member));
  if (phase_ != Phase::Finishing) return;
  if (!was_ready && hello.run != run_) ++summary_.agents;  // others were counted when they joined
  send(member.peer, final_goodbye());
}

Goodbye RoundMachine::final_goodbye() const {
  return {run_, GoodbyeReason::Finished, summary_.why, replica_.next_round(), replica_.digest(), 0,
          0};
}

Welcome RoundMachine::welcome_for(const Member& member) const {
  Welcome welcome;
  welcome.agent = member.id;
  welcome.run = run_;
  welcome.job = job_text_;
  welcome.begun = begun();
  welcome.round = replica_.next_round();
  welcome.update_port = member.one_connection ? 0 : update_port_;
  welcome.holdout = job_.evaluate.holdout.value_or(0);
  if (begun()) welcome.normalisation = *normalisation_;
  welcome.omit_class_samples = !begun() && job_.distribution != Distribution::Auto;
  welcome.terms = rule_->terms(replica_.next_round());
  if (member.proven) welcome.name = member.name;
  if (!job_.start.empty()) welcome.digest = replica_.digest();
  if (begun() && member.sends_tensors && merger_.tensors()) welcome.tensors = *merger_.tensors();
  return welcome;
}

Heartbeat RoundMachine::heartbeat_for(const Member& member) const {
  const Activity activity = !member.ready                ? Activity::Loading
                            : phase_ == Phase::Gathering ? Activity::Waiting
                            : phase_ == Phase::Voting    ? Activity::Idle
                                                         : Activity::Finished;
  // After a pause, the vote is still missing: otherwise a lost vote would not be repeated.
  return {run_, replica_.next_round(), activity, member.answered && !member.paused};
}

void RoundMachine::on(Instant now, const AgentRevoked& event) {
  expected_.remove(event.name);
  rule_->forget(event.name);  // a later agent with this name is another one
  first_votes_.forget(event.name);
  if (judging_) judging_->missing.erase(event.name);
  Member* member = roster_.find_name(event.name);
  if (member != nullptr && member->live) roster_.leave(*member);
  wait_for_fewer(now);
}

void RoundMachine::on(Instant /*now*/, const AgentRenamed& event) {
  Member* member = roster_.rename(event.from, event.to);
  if (member == nullptr) return;
  note(NoteLevel::Info, "agent " + event.from + " is called " + event.to + " from now on");
  expected_.rename(event.from, event.to);
  rule_->rename(event.from, event.to);
  first_votes_.rename(event.from, event.to);
  rename_in_judgements(event.from, event.to);
  out_->emplace_back(RenameSavedAgent{event.from, event.to});
}

void RoundMachine::save_agent(Member& member) {
  member.saved_samples = member.data.samples;
  out_->emplace_back(SaveAgent{member.name, member.id, member.data.samples});
}

void RoundMachine::on_message(Instant /*now*/, const PeerId& peer, const CatchUpRequest& request) {
  Member* member = roster_.find(peer);
  if (member == nullptr || !begun())
    return refuse(peer, {RefusalReason::UnknownPeer, "say hello first", replica_.next_round()});
  // The agent requests the update for its last vote: the broadcast did not arrive.
  if (request.has_replica && member->votes > 0 && request.next_round == member->vote.round)
    member->asked_since_vote = true;
  if (request.chunk == 0 && !request.has_replica && request.run == run_ &&
      !fetches_start(*member) && !std::exchange(member->differs, true) &&
      is_power_of_two(++member->resyncs))
    note(NoteLevel::Info, "agent " + member->name + " takes a snapshot");
  for (auto& frames : catch_up_.answer(request, replica_, deadline_ms()))
    out_->emplace_back(SendTo{peer, std::move(frames)});
}

void RoundMachine::on_message(Instant /*now*/, const PeerId& peer, const Heartbeat& beat) {
  Member* member = roster_.find(peer);
  if (member == nullptr)
    return refuse(peer, {RefusalReason::UnknownPeer, "say hello first", replica_.next_round()});
  member->busy = beat.activity == Activity::Training || beat.activity == Activity::CatchingUp;
  member->heat_c = beat.heat_c;
  member->load = beat.load;
  send(peer, heartbeat_for(*member));
  // Repeats the end of the run until the agent confirms it, because the broadcast may have been
  // lost.
  if (phase_ == Phase::Finishing) send(peer, final_goodbye());
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Goodbye& goodbye) {
  Member* member = roster_.find(peer);
  if (member == nullptr) return;
  if (phase_ == Phase::Finishing && goodbye.reason == GoodbyeReason::Finished &&
      goodbye.round == replica_.next_round() && goodbye.run == run_) {
    ++(goodbye.digest == replica_.digest() ? summary_.confirmed : summary_.different);
  } else {
    const bool failed = goodbye.reason == GoodbyeReason::Failed;
    // New errors are logged, because somebody may be repairing the board.
    const bool news = failed && goodbye.text != member->last_failure;
    if (is_power_of_two(++member->goodbyes) || (news && member->goodbyes < kFailuresLogged))
      note(failed ? NoteLevel::Warning : NoteLevel::Info,
           "agent " + member->name + " left: " + goodbye.text);
    if (failed) member->last_failure = goodbye.text;
  }
  roster_.leave(*member);
  wait_for_fewer(now);
}

}  // namespace signet
