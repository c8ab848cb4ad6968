#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/round/run_context.hpp"

namespace signet {

/// Whom a run waits for.
struct BoardWait {
  std::set<std::string> names = {};
  std::set<std::string> own = {};      ///< the job's boards; none before a run has finished
  std::set<std::string> foreign = {};  ///< the boards of other jobs
  bool serving = false;  ///< other runs may follow, so this one fails if no board can take part
  /// The usual size of the log of each of the job's boards.
  std::map<std::string, std::uint64_t> usual_samples = {};
  std::set<std::string> former = {};   ///< boards that the job has given up, and does not wait for
  std::set<std::string> revoked = {};  ///< members of a saved run that have lost their keys since
  bool awaits_files = true;  ///< false if an earlier phase of the run has used up round.wait_s
};

/// Texts for AwaitedBoards::block().
inline constexpr const char* kNoTrainerYet = "no trainer is connected";
inline constexpr const char* kUnreadableHello = "its messages cannot be read";

/// The boards that a run waits for before it fixes its sizes, classes and normalisation, and those
/// that cannot take part.
///
/// When serving, absent and blocked boards are awaited until end_wait(); otherwise absent ones for
/// round.silence_s. Once enough other boards are ready, a board gets round.deadline_max_s to read
/// its data. One of the job's boards whose data file is missing counts as absent, because its disk
/// may mount late. A first run does not wait for a missing file, whose path is probably wrong.
class AwaitedBoards {
 public:
  AwaitedBoards(BoardWait wait, const RoundSpec& round, Instant now);

  bool has(const std::string& name) const { return names_.contains(name); }
  /// The board is connected, and reads its data.
  void add(const std::string& name);
  /// The board is connected, but will not become ready by itself. accept() or lose() ends that.
  void block(const std::string& name, const Reason& why);
  /// The board is not waited for any more.
  void remove(const std::string& name);
  /// The board has left or is silent. One of the job's boards is awaited again.
  void lose(const std::string& name);
  /// The board does not belong to the job any more.
  void release(const std::string& name);
  void accept(const std::string& name);
  /// The job does not fit the board, or not yet. Returns false if that was known.
  bool fail(Instant now, const std::string& name, const Reason& why);
  void rename(const std::string& from, const std::string& to);
  /// Gives up the absent and the blocked boards.
  void end_wait(RunOutbox& out);
  /// Gives up the boards whose time is over. `enough`: the run could begin without them.
  void update(Instant now, bool enough, RunOutbox& out);
  /// Time of the next update() that changes something.
  Instant due() const;

  const std::set<std::string>& names() const { return names_; }
  /// Those of names() that are not connected, or wait for their data file.
  const std::set<std::string>& absent() const { return absent_; }
  /// Those of absent() whose data file is missing.
  std::set<std::string> without_file() const;
  /// The reason of each blocked board, also if it is not awaited any more.
  const std::map<std::string, Reason>& blocked() const { return blocked_; }
  /// The connected boards that the run has stopped waiting for, with the reason of block(), or none
  /// if they were reading their data.
  const std::map<std::string, Reason>& late() const { return late_; }
  /// See BoardWait; 0 if they are not known.
  std::uint64_t usual_samples(const std::string& name) const;
  const RoundSpec& round() const { return round_; }
  /// True if the board belongs to another job, and not to this one.
  bool is_foreign(const std::string& name) const {
    return foreign_.contains(name) && !own_.contains(name);
  }
  /// The job's boards.
  const std::set<std::string>& own() const { return own_; }
  const std::set<std::string>& former() const { return former_; }
  /// The number of boards without which the run cannot begin.
  std::size_t needed() const;
  /// False for a board that is not expected to have the job's data.
  bool may_blame(const std::string& name) const;
  /// The end of the time for reading; kNever until it has begun.
  Instant until() const { return until_; }
  /// The reason of each board that cannot take part; empty unless serving.
  const std::map<std::string, Reason>& failures() const { return failures_; }
  /// Why the run has to fail, provided that no board is connected.
  std::optional<std::string> failure() const;

 private:
  bool lacks_file(const std::string& name) const;
  std::set<std::string> blocked_names() const;
  void give_up(const std::set<std::string>& names, const char* why, RunOutbox& out);

  RoundSpec round_;
  std::set<std::string> names_, absent_, own_, foreign_, former_;
  std::map<std::string, std::uint64_t> usual_samples_;
  Instant absent_until_, until_ = kNever;
  bool serving_;
  bool patient_;  // end_wait() is yet to come
  bool awaits_files_;
  bool has_accepted_ = false;
  std::set<std::string> noted_without_file_;
  std::map<std::string, Reason> failures_, blocked_, late_;
  Duration failure_delay_{};
  Instant fails_at_ = kNever;  // kNever after that time
};

}  // namespace signet
