#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/machine_events.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Events that can happen to all agents at once.
enum class AgentTopic {
  Measured,
  Joined,
  FewSamples,
  Refused,
  Shared,
  Snapshot,
  Abstained,
  Votes,
  Lost,
  Failed,
  Left
};

/// Limits the log lines about single agents. Of each topic, kLines are logged within kWindow.
/// Further ones get the level Debug, and one line counts them at the end of the window. If that
/// happens, the next window only counts.
class AgentNotes {
 public:
  static constexpr std::uint64_t kLines = 20;
  static constexpr Duration kWindow = std::chrono::seconds(10);

  /// Returns the note with the level that it is logged at. Call summaries() for `now` before.
  Note limited(Instant now, AgentTopic topic, Note note);
  /// Time of the next summary; kNever if no line was held back.
  Instant due() const { return due_; }
  /// The summaries that are due; all of them for kNever.
  std::vector<Note> summaries(Instant now);

 private:
  struct Window {
    Instant end = Instant::min();
    std::uint64_t logged = 0, held = 0;
    Note last;  // the last one that was held back
  };
  std::array<Window, static_cast<std::size_t>(AgentTopic::Left) + 1> windows_;
  Instant due_ = kNever;
};

}  // namespace signet
