#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace signet {

/// Notices changes in folders at once, by inotify. Network drives report none, and the system
/// limits the number of watches, so that users also check their files periodically.
class FolderWatch {
 public:
  FolderWatch();
  ~FolderWatch();
  FolderWatch(const FolderWatch&) = delete;
  FolderWatch& operator=(const FolderWatch&) = delete;

  /// Watches a folder, if it exists. Calling it again has no effect, unless the folder was
  /// replaced.
  void add(const std::string& folder);
  /// Readable if there are events.
  int descriptor() const { return fd_; }
  void read_events();

  /// Number of events so far.
  std::uint64_t changes() const { return changes_; }
  /// True if a program has written to the file and has not closed it, or has only set its time.
  bool is_being_written(const std::string& path) const;

 private:
  void note(int watch, std::uint32_t mask, const std::string& name);

  int fd_;
  std::map<std::string, int> watches_;
  std::set<std::pair<int, std::string>> written_;  // watch and name
  std::uint64_t changes_ = 0;
};

}  // namespace signet
