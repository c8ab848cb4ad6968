#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/round/agent_notes.hpp"
#include "coordinator/round/events.hpp"
#include "coordinator/round/round_status.hpp"
#include "core/optim/replica.hpp"

namespace signet {

/// Collects the actions of the round machine and its parts, and counts refused messages.
class RunOutbox {
 public:
  /// Sets the time and the list of the current step, and logs the summaries that are due.
  void begin_step(Instant now, CoordinatorActions& actions);
  void end_step() { out_ = nullptr; }
  CoordinatorActions& actions() { return *out_; }
  void add(CoordinatorAction action) { out_->push_back(std::move(action)); }
  void send(const PeerId& peer, const Message& message);
  void refuse(const PeerId& peer, Refuse refusal);
  /// Sets Refuse::serving for all later refusals.
  void set_serving(bool serving) { serving_ = serving; }
  bool serving() const { return serving_; }
  void count_garbage(const std::string& why);
  void note(NoteLevel level, std::string text);
  void note_all(std::vector<Note> notes);
  /// For lines that each agent may cause; see AgentNotes.
  void note_on_agent(AgentTopic topic, NoteLevel level, std::string text);
  /// The notes of a voting rule, of which those on single agents are limited.
  void note_on_votes(std::vector<Note> notes);
  Instant summaries_due() const { return agent_notes_.due(); }
  /// Logs all summaries, because no step follows.
  void summarise() { note_all(agent_notes_.summaries(kNever)); }
  const std::map<RefusalReason, std::uint64_t>& refused() const { return refused_; }

 private:
  CoordinatorActions* out_ = nullptr;
  Instant now_{};
  AgentNotes agent_notes_;
  std::map<RefusalReason, std::uint64_t> refused_;
  std::uint64_t garbage_ = 0;
  bool serving_ = false;
};

/// The state that the round machine shares with its parts. Only the machine changes job, replica
/// and phase, and no part calls it or another part.
struct RunContext {
  RunId id;
  const Job& job;
  const Replica& replica;
  const RunPhase& phase;
  Roster& roster;
  RunOutbox& out;
};

}  // namespace signet
