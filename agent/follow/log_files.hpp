#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agent/follow/followed_path.hpp"
#include "core/input/sources.hpp"

namespace signet {

struct LogFile {
  std::string path;
  FileState state;
  std::uint64_t seen = 0;  ///< bytes that are history, or have been read
  bool is_copy = false;    ///< all of these repeat another file
};

/// The files of a log that may grow, and how much of each is known. Rotated and compressed versions
/// are not among them.
class LogFiles {
 public:
  /// `followed` must outlive the object.
  explicit LogFiles(const FollowedPath& followed) : followed_(followed) {}

  /// Lists the files again; the last written one is the last. `current` is the file that is being
  /// read. The result is valid until the next call.
  ///
  /// All that the first scan to find files on a disk sees there is history. File times cannot tell,
  /// because a board's clock is behind after a power cut. But recordings that are written into a
  /// watched folder are new, like photos.
  const std::vector<LogFile>& scan(const std::optional<LogFile>& current);

  /// The file with the newest rows, in the log that was written last. scan() must have found files.
  const LogFile& newest() const;
  /// Notes that all of a listed file repeats known lines.
  void mark_copy(const FileId& id);

  /// The files that precede `file` in its log, oldest first: enough of them to have `bytes` with
  /// it.
  std::vector<std::string> earlier_than(const LogFile& file, std::uint64_t bytes) const;
  /// Fails with Denied if a closed folder may be the reason why scan() finds nothing.
  Status check_access() const;

 private:
  std::vector<LogFile> list() const;
  std::vector<Source> log_of(const LogFile& file) const;
  void carry_over(std::vector<LogFile>& found, const std::optional<LogFile>& current) const;

  const FollowedPath& followed_;
  std::vector<LogFile> files_, none_;
  std::set<std::uint64_t> disks_;  // the devices on which a scan has found files
  std::optional<FileId> folder_;   // nearest_folder() at the last scan
};

/// True if two paths differ only in their numbers, as daily and rotated files do.
bool is_same_log(const std::string& a, const std::string& b);

}  // namespace signet
