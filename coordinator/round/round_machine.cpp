#include "coordinator/round/round_machine.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "coordinator/round/member_marks.hpp"
#include "coordinator/round/vote_counts.hpp"
#include "core/base/text.hpp"
#include "core/model/network.hpp"
#include "core/rules/table.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

static_assert(kAgentsMax == kMembersMax, "a run takes as many agents as a job may ask for");

}  // namespace

Result<std::unique_ptr<RoundMachine>> RoundMachine::create(Job job, std::string job_text,
                                                           RunState state, Instant now) {
  const Bytes controller = state.controller, holdout = state.holdout, early_end = state.early_end;
  const Bytes vote_counts = state.vote_counts;
  std::unique_ptr<RoundMachine> machine(
      new RoundMachine(std::move(job), std::move(job_text), std::move(state), now));
  if (!controller.empty()) {
    const auto rate = machine->rule_->restore(controller);
    if (!rate) return rate.error();
    if (auto restored = machine->controller_->restore(*rate); !restored) return restored.error();
  }
  if (auto restored = machine->evaluations_.restore(holdout, early_end); !restored)
    return restored.error();
  const auto first =
      restore_vote_counts(vote_counts, machine->replica_.next_round(), machine->roster_);
  if (!first) return first.error();
  machine->counted_from_ = *first;
  machine->restore_last_terms();
  // Before its first round, a run looks at the boards anew.
  if (machine->begun())
    if (auto restored = restore_marks(machine->saved_marks_, machine->roster_); !restored)
      return restored.error();
  machine->expect_far_boards(now, true);
  return machine;
}

RoundMachine::RoundMachine(Job job, std::string job_text, RunState state, Instant now)
    : job_(std::move(job)),
      run_(state.run),
      roster_(job_.round.silence),
      catch_up_(state.run),
      replica_(std::move(state.parameters), state.next_round, frozen_part(job_.model)),
      controller_(make_rate_controller(job_, replica_, state.continues)),
      normalisation_(std::move(state.normalisation)),
      start_(std::move(state.start)),
      continues_(state.continues),
      privacy_(privacy_plan(job_)),
      rule_(make_vote_rule(job_, replica_.signs_count(), state.tensors)),
      data_(job_),
      saved_marks_(std::move(state.marks)),
      admission_(context(), std::move(job_text), {state.expected, now + job_.round.rejoin}),
      evaluations_(context(), state.best, state.boards_decide, state.continues),
      end_(context(), state.elapsed_s, std::move(state.obstacle)),
      merger_(job_, run_, std::move(state.tensors)) {
  for (auto& update : state.recent) catch_up_.remember(std::move(update));
  for (auto& agent : state.agents) roster_.remember(std::move(agent.name), agent.id, agent.samples);
  if (!normalisation_) {
    admission_.expected().clear();
    return;
  }
  // After a restart, the open round is opened again and waits for the agents that took part.
  phase_ = Phase::Voting;
  round_ = {now, now + deadline_length_};
}

/// The last update may have been saved but not sent, and its voters need their receipt.
void RoundMachine::restore_last_terms() {
  if (vote_rule_type(job_).has_receipts) catch_up_.set_last_terms(terms_of(replica_.next_round()));
}

void RoundMachine::step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions) {
  out_.begin_step(now, actions);
  // First, so that events never occur between publishing and completing a round.
  complete_round(now);
  std::visit([this, now](const auto& e) { on(now, e); }, event);
  try_begin(now);
  if (phase_ != Phase::Done && !admission_.expected().waits(now))
    merger_.try_close(now, roster_, actions);
  end_.set_training(now, rounds_can_close(now));
  out_.end_step();
}

Instant RoundMachine::deadline() const {
  if (closed_ != nullptr) return Instant::min();
  if (phase_ == Phase::Done) return kNever;
  Instant next = std::min(roster_.next_silence(), out_.summaries_due());
  // The open round does not close before these agents are back or given up.
  next = std::min(next, admission_.expected().until());
  if (phase_ == Phase::Gathering) next = std::min(next, admission_.awaited().due());
  if (phase_ == Phase::Voting) next = std::min({next, end_.wall_end(), evaluation_due()});
  if (hold_.is_holding()) return std::min(next, hold_.until());
  const bool limits_writes = held_until_ != Instant::min();
  if (phase_ == Phase::Voting && admission_.expected().count() == 0)
    next = std::min(next, limits_writes ? held_until_ : round_.deadline);
  if (phase_ == Phase::Finishing) next = std::min(next, end_.due());
  return next;
}

// --- events ---------------------------------------------------------------------------------

void RoundMachine::on(Instant now, const PeerMessage& event) {
  if (phase_ == Phase::Done) return;
  Member* member = roster_.find(event.peer);
  const bool proven = !event.name.empty();
  const auto* hello = std::get_if<Hello>(&event.message);
  // A new connection may have the routing id of a closed one. The member must therefore have the
  // name of the key.
  if (proven && hello == nullptr && member != nullptr && member->name != event.name)
    return out_.refuse(event.peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                                    replica_.next_round()});
  if (member != nullptr) roster_.message_received(*member, now);
  // With keys, the name is that of the key, not that of the message.
  if (hello != nullptr) return join(now, event.peer, *hello, event.name);
  std::visit([&](const auto& message) { on_message(now, event.peer, message); }, event.message);
}

void RoundMachine::on(Instant now, const PeerGarbage& event) {
  out_.count_garbage(event.why);
  Member* member = roster_.find(event.peer);
  if (member != nullptr) member->statistics.on_refusal(RefusalReason::Malformed);
  if (member != nullptr && !member->ready() && phase_ == Phase::Gathering)
    admission_.awaited().block(member->name, {Hindrance::Other, kUnreadableHello});
  if (member != nullptr) wait_no_longer(now, *member);
}

void RoundMachine::on(Instant now, const TimePassed& /*event*/) {
  for (Member* lost : roster_.lose_silent(now)) {
    admission_.stop_waiting(lost->name);
    out_.note_on_agent(AgentTopic::Lost, NoteLevel::Warning,
                       "agent " + lost->name + " is lost: silent for " +
                           std::to_string(static_cast<int>(seconds(job_.round.silence))) + " s");
  }
  admission_.expire(now);
  if (now >= held_until_) held_until_ = Instant::min();
  if (phase_ == Phase::Voting && now >= evaluation_due() && evaluations_.close()) check_stop(now);
  if (phase_ == Phase::Voting) {
    check_stop(now);
    try_close(now);
  }
  if (phase_ == Phase::Finishing) try_finish(now);
}

void RoundMachine::on(Instant /*now*/, const RoundsHeld& event) {
  if (phase_ == Phase::Voting) held_until_ = event.until;
}

void RoundMachine::on(Instant now, const Evaluated& event) {
  evaluations_.add(event);
  check_stop(now);
}

void RoundMachine::on(Instant now, const StopRequested& /*event*/) {
  if (phase_ == Phase::Done) return;
  if (phase_ == Phase::Finishing) return finish();
  end_.interrupt(now);
  break_off("the coordinator was stopped");
}

void RoundMachine::on(Instant now, const RunAbandoned& event) {
  if (rounds_over()) return;
  out_.note(NoteLevel::Warning, event.why);
  end_.give_up(now, event.why);
  break_off("the run lacks boards");
}

void RoundMachine::break_off(const char* why) {
  if (begun()) save_last_snapshot();
  publish(
      Goodbye{run_, GoodbyeReason::Stopped, why, replica_.next_round(), replica_.digest(), 0, 0});
  finish();
}

void RoundMachine::on_message(Instant /*now*/, const PeerId& peer, const Tensors& report) {
  if (const Member* member = roster_.find(peer))
    return merger_.add(*member, report, out_.actions());
  out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                     replica_.next_round()});
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Holdout& holdout) {
  Member* member = roster_.find(peer);
  if (member == nullptr)
    return out_.refuse(peer, {RefusalReason::UnknownPeer, "unknown agent; send a hello first",
                              replica_.next_round()});
  if (evaluations_.add(now, *member, holdout)) check_stop(now);
}

// Messages that only a coordinator sends.
template <typename T>
void RoundMachine::on_message(Instant now, const PeerId& peer, const T& /*message*/) {
  on(now, PeerGarbage{peer, "unexpected message type from an agent"});
}

// --- the end --------------------------------------------------------------------------------

// A round with fewer agents than the quorum waits, for example at night when all of them pause.
// This time does not count as training time.
bool RoundMachine::rounds_can_close(Instant now) const {
  return phase_ == Phase::Voting && !admission_.expected().waits(now) && !hold_.is_holding() &&
         roster_.ready_count() - roster_.pausing_count() >= job_.round.quorum;
}

void RoundMachine::check_stop(Instant now) {
  if (const std::uint64_t rounds = evaluations_.early_end().rounds(job_.stop.rounds);
      std::exchange(job_.stop.rounds, rounds) != rounds)
    out_.note(NoteLevel::Info, "the held-out result has stopped improving, so the run ends after " +
                                   counted(rounds, "round"));
  if (phase_ != Phase::Voting || !end_.begin_if_due(now, evaluations_.best())) return;
  if (end_.summary().stopped) return break_off("the run cannot go on");
  phase_ = Phase::Finishing;
  save_last_snapshot();
  if (job_.evaluate.holdout)
    evaluations_.open(now, catch_up_);  // agents evaluate the final parameters
  if (merger_.tensors()) merger_.open_final(now, catch_up_.freeze(replica_));
  publish(end_.goodbye(evaluations_.round_to_keep()));
  try_finish(now);
}

void RoundMachine::try_finish(Instant now) {
  const bool could_finish = !end_.waits(now, admission_.expected().waits(now));
  hold_.set_holding(now, could_finish && hold_.lacks_a_board(now));
  if (could_finish && !hold_.is_holding()) finish();
}

void RoundMachine::finish() {
  if (phase_ == Phase::Finishing) merger_.close_final(replica_.next_round(), out_.actions());
  if (phase_ == Phase::Finishing) evaluations_.close();
  phase_ = Phase::Done;
  catch_up_ = CatchUpServer(run_);  // releases memory for writing the model
  for (const auto& [name, member] : roster_.members())
    if (member.declined)
      out_.send(member.peer(), Refuse{RefusalReason::NotBegun, "the run is over", {}});
  out_.summarise();
  out_.add(FinishRun{end_.summary()});
}

// --- helpers --------------------------------------------------------------------------------

void RoundMachine::publish(const Message& message) {
  std::vector<PeerId> peers;
  for (const Member* member : roster_.participants())
    if (member->live() && member->ready() && !member->disconnected())
      peers.push_back(member->peer());
  out_.add(Publish{encode(message), std::move(peers)});
}

/// The snapshot after the last round is left to check_stop().
bool RoundMachine::is_snapshot_due(RoundId next_round) const {
  return next_round.value % std::max<std::uint64_t>(1, job_.state.snapshot_every) == 0 &&
         next_round.value < job_.stop.rounds;
}

void RoundMachine::save_marks() {
  const Bytes before = std::exchange(saved_marks_, pack_marks(roster_));
  if (before != saved_marks_) out_.add(SaveMarks{saved_marks_});
}

void RoundMachine::save_last_snapshot() {
  out_.add(SaveSnapshot{replica_.next_round(), replica_.digest(), replica_.parameters(),
                        rule_->state(controller_->state())});
}

namespace {

// The last byte determines the format of the others.
constexpr std::byte kPlainScales{1};  ///< means and deviations of the features
constexpr std::byte kWelcome{2};  ///< a Welcome message, which contains a complete normalisation

}  // namespace

Bytes pack_normalisation(const Normalisation& normalisation) {
  if (normalisation != Normalisation{normalisation.mean, normalisation.deviation}) {
    Welcome welcome;
    welcome.normalisation = normalisation;
    Bytes bytes = encode(welcome).front();
    bytes.push_back(kWelcome);
    return bytes;
  }
  Bytes bytes = to_bytes(std::as_bytes(std::span(normalisation.mean)));
  const auto deviation = std::as_bytes(std::span(normalisation.deviation));
  bytes.insert(bytes.end(), deviation.begin(), deviation.end());
  // The byte also distinguishes a run without normalisation from one that has not begun.
  bytes.push_back(kPlainScales);
  return bytes;
}

Result<Normalisation> unpack_normalisation(ByteView bytes) {
  if (!bytes.empty() && bytes.back() == kWelcome) {
    const ByteView frame = bytes.first(bytes.size() - 1);
    auto message = decode({&frame, 1});
    if (message && std::holds_alternative<Welcome>(*message))
      return std::get<Welcome>(*std::move(message)).normalisation;
    return Error{ErrorKind::Corrupt, "the saved normalisation cannot be read"};
  }
  if (bytes.size() % 8 != 1)
    return Error{ErrorKind::Corrupt, "the saved normalisation has an impossible size"};
  Normalisation normalisation;
  const std::size_t entries = bytes.size() / 8;
  normalisation.mean.resize(entries);
  normalisation.deviation.resize(entries);
  if (entries > 0) {
    std::memcpy(normalisation.mean.data(), bytes.data(), 4 * entries);
    std::memcpy(normalisation.deviation.data(), bytes.data() + 4 * entries, 4 * entries);
  }
  return normalisation;
}

}  // namespace signet
