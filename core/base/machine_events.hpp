#pragma once

#include <string>

namespace signet {

// Events and actions of both state machines: the agent's session and the coordinator's round
// machine.

/// The deadline() of the machine has passed.
struct TimePassed {};
/// The process should end (SIGINT, SIGTERM).
struct StopRequested {};

enum class NoteLevel { Debug, Info, Warning };
/// Write a line to the log.
struct Note {
  NoteLevel level = NoteLevel::Info;
  std::string text;
  /// Set by voting rules on notes about one agent, which are limited in a large fleet.
  bool about_agent = false;
};

}  // namespace signet
