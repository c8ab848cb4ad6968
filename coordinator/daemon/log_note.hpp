#pragma once

#include "core/base/machine_events.hpp"
#include "core/platform/log.hpp"

namespace signet {

inline void log_note(const Note& note) {
  if (note.level == NoteLevel::Debug) return log_debug("{}", note.text);
  log_at(note.level == NoteLevel::Info ? LogLevel::Info : LogLevel::Warning, "{}", note.text);
}

}  // namespace signet
