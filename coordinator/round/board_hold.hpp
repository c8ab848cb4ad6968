// A table's run has hundreds of rounds in ten seconds. If its model needs all boards, the run
// therefore *holds* a round that could close, and its last evaluation, for a board that is missing.
#pragma once

#include <string>
#include <vector>

#include "coordinator/round/run_context.hpp"
#include "coordinator/round/run_end.hpp"

namespace signet {

/// Knows for whom a run holds, and for how much longer. All holds of a process share round.wait_s.
class BoardHold {
 public:
  BoardHold(const RunContext& run, const RunEnd& end)
      : run_(run), end_(end), left_(run.job.round.wait) {}

  /// False if the run does not hold at all, or has used up its time.
  bool is_available() const;
  /// True if the open round, or the end of the run, is to wait for a board. Cost: O(members).
  bool lacks_a_board(Instant now) const;
  /// Starts or stops the clock, and logs when the time is used up.
  void set_holding(Instant now, bool holding);

  bool is_holding() const { return until_ != kNever; }
  /// kNever unless is_holding().
  Instant until() const { return until_; }
  /// The boards that are missing, sorted by name.
  std::vector<const Member*> missing() const;
  /// Some of them with their reasons, such as "west (paused: too hot (82 C))".
  std::string missing_text() const;

 private:
  bool is_missing(const Member& member) const;

  RunContext run_;
  const RunEnd& end_;
  Duration left_;  // when the last hold ended
  Instant until_ = kNever;
};

}  // namespace signet
