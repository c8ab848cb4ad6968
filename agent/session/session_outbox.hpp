#pragma once

#include <algorithm>
#include <string>
#include <utility>

#include "agent/session/events.hpp"
#include "core/base/random.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Collects the actions of a session and its parts, and spreads the times of repeated messages.
class SessionOutbox {
 public:
  explicit SessionOutbox(std::uint64_t jitter_seed) : rng_(jitter_seed) {}

  /// Sets the list of the current step; null between steps.
  void use(AgentActions* actions) { out_ = actions; }
  AgentActions& actions() { return *out_; }
  void add(AgentAction action) { out_->push_back(std::move(action)); }
  void send(const Message& message);
  void note(NoteLevel level, std::string text);
  Duration jittered(Duration wait);

 private:
  AgentActions* out_ = nullptr;
  Rng rng_;
};

/// The next interval of a repeated request.
inline Duration next_wait(Duration wait, Duration longest) {
  return std::min(wait * 3 / 2, longest);
}

}  // namespace signet
