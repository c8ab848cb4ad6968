#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/base/ids.hpp"
#include "core/platform/files/plain_file.hpp"

// Internal to coordinator/store: the part of RoundJournal that must not outlive a snapshot.

namespace signet {

/// Stores StoredRound::votes in a plain file that only its owner can read.
///
/// A record has a header of fixed size and the votes, each with a checksum, in little-endian
/// format. The file contains the valid records from its beginning. A round that was lost in a crash
/// is closed again with other votes, so a record also has the `key` of its round: the checksum of
/// that round's record in RoundJournal.
///
/// All methods fail like PlainFile.
class VoteJournal {
 public:
  explicit VoteJournal(std::string path) : path_(std::move(path)) {}

  /// Finds the records of the rounds from `first` on, if there is a file.
  Status open(RoundId first);
  bool has(RoundId round, std::uint64_t key) const;
  /// Needs has(). Fails with Corrupt if the record was damaged since open().
  Result<Bytes> read(RoundId round) const;

  /// Replaces earlier votes of this round. A failed call loses no record.
  Status append(RoundId round, std::uint64_t key, ByteView votes);
  /// Returns when all appended votes are on the disk.
  Status synchronise();
  /// Deletes the file.
  Status remove();

 private:
  struct Place {
    std::uint64_t at = 0, key = 0;
  };

  std::string path_;
  std::optional<PlainFile> file_;
  std::uint64_t end_ = 0;  // used size in bytes
  std::map<RoundId, Place> places_;
  bool synchronised_ = true;
};

}  // namespace signet
