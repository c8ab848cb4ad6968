#include "coordinator/round/admission/admission.hpp"

#include <algorithm>
#include <bit>
#include <vector>

#include "coordinator/round/admission/data_comparison.hpp"
#include "coordinator/round/admission/data_terms.hpp"
#include "coordinator/round/admission/release_check.hpp"
#include "core/base/cause.hpp"
#include "core/base/name.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

// Logged failures per agent, because each may have another cause.
constexpr std::uint64_t kFailuresLogged = 64;
// Limits the messages that hellos of one agent cause to another one.
constexpr Duration kCheckEvery = std::chrono::milliseconds(100);
constexpr Duration kTwoFor = std::chrono::minutes(5);

}  // namespace

std::optional<Refuse> refusal_of_hello(const Hello& hello, const std::string& key_name) {
  const std::string& name = key_name.empty() ? hello.name : key_name;
  if (!hello.name.empty() && hello.name != name)
    return Refuse{RefusalReason::NameMismatch,
                  "this board's key is enrolled as '" + name + "', and it calls itself '" +
                      hello.name + "'; leave the name out of its configuration",
                  {}};
  return refusal_of_release(hello, name);
}

bool Admission::check_hello(Instant now, const PeerId& peer, const Hello& hello,
                            const std::string& key_name) {
  auto refusal = refusal_of_hello(hello, key_name);
  if (!refusal) return true;
  if (refusal->reason == RefusalReason::Protocol && std::has_single_bit(++too_old_))
    run_.out.note(NoteLevel::Warning, refusal->text);
  if (const std::string& name = key_name.empty() ? hello.name : key_name; is_name(name))
    note_failure(now, name, {Hindrance::Other, refusal->text});
  run_.out.refuse(peer, *std::move(refusal));
  return false;
}

Admission::Claim Admission::claim_name(Instant now, const PeerId& peer, const Hello& hello,
                                       const std::string& key_name) {
  const bool proven = !key_name.empty();
  const std::string& name = proven ? key_name : hello.name;
  // After two missed heartbeats, the old session counts as dead, and its name is free. An agent
  // with a key need not wait.
  const bool shared = proven && two_boards(now, peer, name);
  const Duration taken_for =
      proven && !shared ? Duration::zero() : run_.job.round.heartbeat * 5 / 2;
  return {name, run_.roster.join(peer, name, now, taken_for), proven, shared};
}

Member* Admission::admit(Instant now, const PeerId& peer, const Claim& claim) {
  const auto& [name, joined, proven, shared] = claim;
  if (!joined) {
    const bool taken = joined.error().kind == ErrorKind::Denied;
    if (taken) check_holder(now, name);
    if (taken && !shared) note_claim(now, *run_.roster.find_name(name));
    const std::string why = taken && shared ? "another board uses the key of '" + name +
                                                  "', perhaps because an SD card was copied; enrol "
                                                  "one of the two boards again under a new name "
                                                  "(signet token --name NAME)"
                                            : joined.error().message;
    run_.out.refuse(peer, {taken ? RefusalReason::NameTaken : RefusalReason::Malformed, why, {}});
    return nullptr;
  }
  (*joined)->proven = proven;
  if (awaited_.has(name)) awaited_.add(name);
  return *joined;
}

/// If two connections with one key repeatedly take the name from each other, the current one keeps
/// it from the third time on, as long as it sends messages.
bool Admission::two_boards(Instant now, const PeerId& peer, const std::string& name) {
  Member* member = run_.roster.find_name(name);
  if (member == nullptr || !member->live() || member->peer() == peer) return false;
  const bool was_shared = member->returns.is_shared(now);
  member->returns.note(now, member->peer(), peer);
  if (was_shared || !member->returns.is_shared(now)) return was_shared;
  run_.out.note_on_agent(AgentTopic::Shared, NoteLevel::Warning,
                         "two boards use the key of agent " + name +
                             " (perhaps an SD card was copied), so only one of them can vote; "
                             "enrol one board again under a new name (signet token --name NAME)");
  return true;
}

bool Admission::shares_name(const Member& member, Instant now) {
  return member.rival.contested && now - member.rival.last_claim < kTwoFor;
}

/// A board that was switched off and on asks for its own name, and gets it when its old session
/// counts as dead. If the holder still sends messages then, there are two boards.
void Admission::note_claim(Instant now, Member& holder) {
  if (!holder.rival.claimed || now - holder.rival.last_claim >= kTwoFor) {
    holder.rival.claimed = now;
    holder.rival.contested = false;
  }
  holder.rival.last_claim = now;
  if (holder.rival.contested ||
      holder.last_heard() - *holder.rival.claimed < run_.job.round.heartbeat * 5 / 2)
    return;
  holder.rival.contested = true;
  run_.out.note_on_agent(
      AgentTopic::Shared, NoteLevel::Warning,
      "another agent named " + holder.name +
          " wants to join, but the name is already in use; give each board a name of its own (with "
          "--name, or the key `name` in its configuration)");
}

// An agent whose name is taken repeats its hello soon. A message to the holder of the name shows by
// then whether it is still connected; a connected agent never loses its name.
void Admission::check_holder(Instant now, const std::string& name) {
  Member& holder = *run_.roster.find_name(name);
  if (holder.last_check && now - *holder.last_check < kCheckEvery) return;
  holder.last_check = now;
  run_.out.send(holder.peer(), heartbeat_for(holder));
}

bool Admission::accept_data(Instant now, Member& member, const Hello& hello,
                            const std::optional<Normalisation>& begun_with) {
  const auto others = begun_with ? std::vector<const DataSummary*>() : ready_data_.others(member);
  auto data = fit_to_run(hello.data, data_terms(run_.job, begun_with, others));
  if (!data) {
    std::string why = data.error().message;
    // Nothing but the order of arrival says who is right.
    if (!begun_with && !others.empty() && data.error().cause == Cause::OtherColumns)
      why +=
          "; the run takes its columns from the first boards that join, unless the job lists them "
          "in data.features";
    member.declined = run_.out.serving();
    refuse_data(now, member, std::move(why));
    return false;
  }
  awaited_.accept(member.name);
  member.declined = false;
  member.misfit.clear();
  const bool was_ready = member.ready();
  member.last_failure = {};
  member.data = *std::move(data);
  run_.roster.mark_ready(member);
  if (!begun_with) ready_data_.add(member);
  if (member.statistics.joins() == 0)
    for (Note& note : DataComparison::check_few_samples(run_.job, member))
      run_.out.note_on_agent(AgentTopic::FewSamples, note.level, std::move(note.text));
  // Growing data would be saved often; a trainer brings its samples after the agent joined.
  const bool unsaved = !was_ready || member.saved_samples == 0;
  if (unsaved && member.saved_samples != member.data.samples) save_agent(member);
  if (!was_ready) {
    // Unless the job is private, only an agent that waits for its trainer has no samples.
    const std::string with = member.data.samples > 0
                                 ? " with " + std::to_string(member.data.samples) + " samples"
                             : run_.job.privacy.enabled() ? ""
                                                          : "; its trainer is not connected yet";
    member.statistics.on_join();
    if (const std::uint64_t joins = member.statistics.joins(); std::has_single_bit(joins))
      run_.out.note_on_agent(AgentTopic::Joined, NoteLevel::Info,
                             "agent " + member.name + " joined" + with +
                                 (joins > 2 ? " (" + counted(joins, "time") + ")" : ""));
  }
  return true;
}

/// A board sends another hello when its trainer has connected.
/// Every agent's service listens for a trainer, so boards of other jobs are not awaited.
bool Admission::lacks_trainer(const Member& member, const Hello& hello) {
  if (run_.phase != RunPhase::Gathering || external_parameters(run_.job.model) == 0 ||
      run_.job.privacy.enabled() || hello.data.samples > 0)
    return false;
  awaited_.block(member.name, {Hindrance::Trainer, kNoTrainerYet});
  if (!awaited_.may_blame(member.name)) awaited_.remove(member.name);
  if (without_trainer_.size() < kAgentsMax && without_trainer_.insert(member.name).second)
    run_.out.note_on_agent(
        AgentTopic::Joined, NoteLevel::Info,
        "agent " + member.name + " waits for its trainer; if that takes long, see the board's log");
  return true;
}

bool Admission::defer_data(Member& member, const Hello& hello) {
  if (lacks_trainer(member, hello)) return true;
  if (deferred_.erase(member.name) == 0 && !awaited_.has(member.name)) return false;
  const auto fit = fit_to_run(hello.data, data_terms(run_.job, {}, ready_data_.others(member)));
  if (fit || fit.error().cause != Cause::OtherColumns ||
      !fit_to_run(hello.data, data_terms(run_.job, {}, {})))
    return false;
  awaited_.remove(member.name);
  deferred_[member.name] = hello;
  return true;
}

void Admission::decide_columns(Instant now) {
  using Group = std::vector<Member*>;
  const auto hellos = std::exchange(deferred_, {});
  std::map<std::vector<std::string>, Group> by_columns;
  for (const auto& [name, hello] : hellos) {
    std::vector<std::string> columns = hello.data.columns;
    for (std::string& column : columns) column = lower_case(column);
    std::ranges::sort(columns);
    if (Member* member = run_.roster.find_name(name); member != nullptr && member->live())
      by_columns[columns].push_back(member);
  }
  const auto accept = [&](Group& group) {
    for (Member* member : std::exchange(group, {}))
      accept_data(now, *member, hellos.at(member->name), std::nullopt);
  };
  const auto most = std::ranges::max_element(by_columns, {},
                                             [](const auto& group) { return group.second.size(); });
  if (most != by_columns.end() && most->second.size() > run_.roster.ready_count()) {
    const Group ready(run_.roster.participants().begin(), run_.roster.participants().end());
    for (Member* member : ready) {
      const std::string own = names_text(std::exchange(member->data, {}).columns);
      save_agent(*member);
      refuse_data(
          now, *member,
          "has other columns: " + own + ", while most boards have " + names_text(most->first));
    }
    accept(most->second);
  }
  for (auto& [columns, group] : by_columns) accept(group);
}

bool Admission::is_complete(Instant now) {
  const std::size_t wanted = awaited_.needed();
  awaited_.update(now, run_.roster.ready_count() + deferred_.size() >= wanted, run_.out);
  if (!awaited_.names().empty()) return false;
  if (!deferred_.empty()) decide_columns(now);
  return run_.roster.ready_count() >= wanted;
}

void Admission::stop_waiting(const std::string& name) {
  if (run_.phase == RunPhase::Gathering) awaited_.lose(name);
  deferred_.erase(name);
}

void Admission::note_failure(Instant now, const std::string& name, const Reason& why) {
  if (run_.phase == RunPhase::Gathering) awaited_.fail(now, name, why);
}

void Admission::refuse_data(Instant now, Member& member, std::string why) {
  note_failure(now, member.name, {Hindrance::Other, "it " + why});
  member.statistics.on_refusal(RefusalReason::DataMismatch);
  const std::uint64_t count = member.statistics.refused(RefusalReason::DataMismatch);
  const std::string text = "agent '" + member.name + "' " + why;
  if (std::has_single_bit(count) || (why != member.misfit && count < kFailuresLogged))
    run_.out.note_on_agent(AgentTopic::Refused, NoteLevel::Warning, text);
  member.misfit = std::move(why);
  run_.out.refuse(member.peer(), {RefusalReason::DataMismatch, text, {}});
  run_.roster.leave(member);
}

void Admission::save_agent(Member& member) {
  member.saved_samples = member.data.samples;
  run_.out.add(SaveAgent{member.name, member.id, member.data.samples});
}

Welcome Admission::welcome_for(const Member& member) const {
  Welcome welcome;
  welcome.agent = member.id;
  welcome.run = run_.id;
  put_job(job_text_, member.job_digests, welcome);
  welcome.begun = run_.phase != RunPhase::Gathering;
  welcome.round = run_.replica.next_round();
  welcome.holdout = run_.job.evaluate.holdout.value_or(0);
  welcome.adapt = run_.job.training.adapt;
  welcome.serving = run_.out.serving();
  welcome.omit_moments = run_.job.normalise == Normalise::Board;
  if (member.proven) welcome.name = member.name;
  if (!run_.job.start.empty()) welcome.digest = run_.replica.digest();
  return welcome;
}

Heartbeat Admission::heartbeat_for(const Member& member) const {
  const Activity activity = !member.ready()                     ? Activity::Loading
                            : run_.phase == RunPhase::Gathering ? Activity::Waiting
                            : run_.phase == RunPhase::Voting    ? Activity::Idle
                                                                : Activity::Finished;
  // After a pause, the vote is still missing: otherwise a lost vote would not be repeated.
  return {run_.id, run_.replica.next_round(), activity, member.answered_finally()};
}

void Admission::note_goodbye(Instant now, Member& member, const Goodbye& goodbye) {
  stop_waiting(member.name);
  member.declined = goodbye.reason == GoodbyeReason::Declined;
  // An agent repeats that it declines, as long as it is connected.
  if (member.declined && (goodbye.text.empty() || goodbye.text == member.last_failure.text)) return;
  const bool failed = member.declined || goodbye.reason == GoodbyeReason::Failed;
  if (failed) note_failure(now, member.name, {goodbye.hindrance, printable(goodbye.text)});
  // New errors are logged, because somebody may be repairing the board.
  const bool news = failed && goodbye.text != member.last_failure.text;
  member.statistics.on_goodbye();
  const std::uint64_t count = member.statistics.goodbyes();
  if (std::has_single_bit(count) || (news && count < kFailuresLogged))
    run_.out.note_on_agent(
        failed ? AgentTopic::Failed : AgentTopic::Left,
        failed && awaited_.may_blame(member.name) ? NoteLevel::Warning : NoteLevel::Info,
        "agent " + member.name + (member.declined ? " declined the job: " : " left: ") +
            goodbye.text);
  if (failed) member.last_failure = {goodbye.hindrance, goodbye.text};
}

void Admission::expire(Instant now) {
  if (now < expected_.until()) return;
  run_.out.note(NoteLevel::Warning, "continuing without " + counted(expected_.count(), "agent") +
                                        (expected_.has_far() ? " from before the interruption"
                                                             : " from before the restart") +
                                        "; the time limit for reconnecting has passed");
  expected_.clear();
}

}  // namespace signet
