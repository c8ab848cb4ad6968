#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "coordinator/store/store.hpp"
#include "coordinator/store/vote_journal.hpp"
#include "core/platform/files/plain_file.hpp"

// Internal to coordinator/store: rounds that are not in the state file yet.

namespace signet {

/// Stores the newest rounds in two plain files beside the state file. Appending a round is one
/// system call. It survives the end of the process, and after synchronise_newest() a power cut. In
/// SQLite, a round would need a transaction that writes at least five pages of 4 KiB, and about 70
/// for a million signs, which wears out SD cards and delays all agents.
///
/// New rounds are appended to one of the files. At a snapshot the two files change roles, and the
/// older one, whose rounds are not needed any more, is overwritten from its beginning.
///
/// A record has a header of fixed size and a body, each with a checksum, in little-endian format. A
/// file contains the valid records from its beginning that belong to this run and have successive
/// rounds; a partially written or old record ends it. After a power cut, an overwritten file may
/// contain old records. The rounds between them and the other file are in the state file then.
///
/// The votes of rounds are in a third file (VoteJournal), which each snapshot deletes. After the
/// newest snapshot, a record whose votes were lost is not valid.
///
/// All methods fail like PlainFile, or with Corrupt if a record was damaged.
class RoundJournal {
 public:
  using Visit = std::function<Status(const StoredRound&)>;
  enum class Part { Figures, All };  ///< Figures: without signs, ties, controller and agents

  /// Files beside the state file `path`, which are not opened yet. `bytes_max`: simulates a full
  /// disk at this size, for tests.
  explicit RoundJournal(const std::string& path, std::optional<std::uint64_t> bytes_max = {});
  /// The two paths for the state file `path`, whether they exist or not.
  static std::array<std::string, 2> paths(const std::string& path);

  /// Moves the journal of a state file that was opened by the symbolic link `link`, beside which
  /// earlier versions wrote it, to this one's place. The state file must be locked.
  Status take_from(const std::string& link);
  /// Finds the saved rounds of `run` and removes invalid data after them. `in_file`: the last round
  /// in the state file. `snapshot`: the round after its newest snapshot.
  Status open(RunId run, std::optional<RoundId> in_file = std::nullopt, RoundId snapshot = {});
  /// Records that are appended from now on belong to this run.
  void set_run(RunId run) { run_ = run; }
  std::optional<RoundId> first() const;
  std::optional<RoundId> last() const;
  /// The size of the rounds in bytes, without their votes.
  std::uint64_t bytes() const { return segments_[0].end + segments_[1].end; }
  /// True if a round has votes.
  bool has_votes() const { return has_votes_; }
  /// Calls `visit` for the rounds from `first` on, in order, until it returns an error.
  Status visit(RoundId first, Part part, const Visit& visit) const;

  /// `round` must follow last(). A failed call changes nothing.
  Status append(const StoredRound& round);
  /// Returns when all appended rounds are on the disk.
  Status synchronise();
  /// The same if all rounds except the last one are already on the disk. For small records, it
  /// writes zeros ahead, so that the file seldom grows.
  Status synchronise_newest();
  /// Call after a snapshot, when all rounds before `oldest` are in the state file and on the disk.
  void turn(RoundId oldest);
  /// Call when a snapshot is on the disk.
  Status remove_votes();
  /// Deletes the files. All rounds must be in the state file and on the disk.
  Status remove();

 private:
  struct Segment {
    std::string path;
    std::optional<PlainFile> file;
    std::uint64_t end = 0;   ///< used size in bytes
    std::uint64_t size = 0;  ///< with old records, and with the zeros that were written or tried
    RoundId first, next;     ///< equal if there are no rounds
    bool empty() const { return first == next; }
  };
  Status open(Segment& segment, RoundId snapshot);
  static Status empty_out(Segment& segment);
  Status visit(const Segment& segment, RoundId first, Part part, const Visit& visit) const;

  std::optional<std::uint64_t> bytes_max_;
  RunId run_;
  std::uint64_t last_size_ = 0;  ///< of the last record that was appended
  std::array<Segment, 2> segments_;
  std::size_t current_ = 0;  ///< the file for new rounds; the other one has earlier rounds
  VoteJournal votes_;
  bool has_votes_ = false;
};

}  // namespace signet
