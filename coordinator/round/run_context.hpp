#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/round/events.hpp"
#include "coordinator/round/round_status.hpp"
#include "core/optim/replica.hpp"

namespace signet {

/// Collects the actions of the round machine and its parts, and counts refused messages.
class RunOutbox {
 public:
  /// Sets the list of the current step; null between steps.
  void use(CoordinatorActions* actions) { out_ = actions; }
  CoordinatorActions& actions() { return *out_; }
  void add(CoordinatorAction action) { out_->push_back(std::move(action)); }
  void send(const PeerId& peer, const Message& message);
  void refuse(const PeerId& peer, Refuse refusal);
  void count_garbage(const std::string& why);
  void note(NoteLevel level, std::string text);
  void note_all(std::vector<Note> notes);
  const std::map<RefusalReason, std::uint64_t>& refused() const { return refused_; }

 private:
  CoordinatorActions* out_ = nullptr;
  std::map<RefusalReason, std::uint64_t> refused_;
  std::uint64_t garbage_ = 0;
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

/// "1 agent", "2 agents".
std::string count_text(std::uint64_t n, const char* what);

}  // namespace signet
