#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/round/run_context.hpp"

namespace signet {

/// The boards that a run waits for before it fixes its sizes, classes and normalisation, and those
/// that cannot take part.
///
/// A board gets round.silence_s to connect again. Once enough other boards are ready, it gets
/// round.deadline_max_s to read its data.
class AwaitedBoards {
 public:
  AwaitedBoards() = default;
  /// `names` were connected when the run was started. `serving`: other runs may follow, so this one
  /// fails if no board can take part.
  AwaitedBoards(const std::vector<std::string>& names, const RoundSpec& round, bool serving,
                Instant now);

  bool has(const std::string& name) const { return names_.contains(name); }
  /// The board is connected, and reads its data.
  void add(const std::string& name);
  /// The board has left, or is not waited for any more.
  void remove(const std::string& name);
  void accept(const std::string& name);
  /// The job does not fit the board. Returns false if that was known.
  bool fail(Instant now, const std::string& name, const std::string& why);
  void rename(const std::string& from, const std::string& to);
  /// Gives up the boards whose time is over. `enough`: the run could begin without them.
  void update(Instant now, bool enough, RunOutbox& out);
  /// Time of the next update() that changes something.
  Instant due() const;

  const std::set<std::string>& names() const { return names_; }
  /// The end of the wait; kNever while too few boards are ready.
  Instant until() const { return until_; }
  /// The reason of each board that cannot take part; empty unless serving.
  const std::map<std::string, std::string>& failures() const { return failures_; }
  /// Why the run has to fail, provided that no board is connected.
  std::optional<std::string> failure() const;

 private:
  std::set<std::string> names_;
  std::set<std::string> absent_;  // those of names_ that have not connected again
  Instant absent_until_ = kNever, until_ = kNever;
  Duration reading_time_{};
  bool serving_ = false, has_accepted_ = false;
  std::map<std::string, std::string> failures_;
  Duration failure_delay_{};
  Instant fails_at_ = kNever;  // kNever after that time
};

}  // namespace signet
