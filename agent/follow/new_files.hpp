#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "agent/follow/folder_watch.hpp"
#include "agent/follow/followed_path.hpp"
#include "core/base/time.hpp"

namespace signet {

struct NewFile {
  std::string path;
  std::int64_t written_ns = 0;  ///< since 1970
};

/// Finds the photos or recordings that are added or overwritten, when they are complete. A file
/// that is moved within the folder is not new, and neither is one that arrives with its disk.
class NewFiles {
 public:
  /// The files that exist now are old. `watch` must outlive the object.
  NewFiles(FollowedPath followed, const FolderWatch& watch);

  /// The new files, oldest first. Call it again after a change of the files, and at due().
  std::vector<NewFile> next(Instant now);
  Instant due() const { return due_; }

 private:
  std::vector<NewFile> scan(Instant now);

  FollowedPath followed_;
  const FolderWatch& watch_;
  std::vector<std::uint64_t> known_;        // sorted versions of files
  std::map<std::uint64_t, Instant> found_;  // versions that may be incomplete, and since when
  std::set<std::uint64_t> disks_;           // the devices that scans have seen
  std::uint64_t changes_ = 0;               // of the watch at the last scan
  Instant scanned_{}, due_{};
  Duration cost_{};  // of the last scan
  std::string warned_;
};

}  // namespace signet
