#pragma once

#include <map>
#include <set>
#include <string>

#include "coordinator/deployment/alarm_desk.hpp"
#include "core/base/rate_limit.hpp"

namespace signet {

/// Keeps the books of an AlarmDesk in the folder signet.alarms of `serve`, with a file for each
/// board. Alarms that are not saved before a crash are sent again, because their numbers are lost
/// too.
class AlarmFolder {
 public:
  explicit AlarmFolder(const std::string& coordinator_folder)
      : folder_(coordinator_folder + "/signet.alarms") {}

  enum class Damaged { Skip, Rename };
  /// Logs each damaged file, and notes it in its board's book. With Rename, it also deletes what a
  /// crash has left. Fails like list_folder() and read_file(); the folder need not exist.
  Result<AlarmDesk> load(Damaged damaged) const;

  /// An empty book has no file. Fails like write_file_atomically().
  Status save(const std::string& board, const AlarmBook& book) const;
  /// Saves one changed book, or `at_once` all. A board's file is written eight times in a row at
  /// most, and then every ten minutes, so that a broken board cannot wear out the disk. Returns the
  /// last failure; it is logged too, and the next call tries again.
  Status save_changes(AlarmDesk& desk, Instant now, bool at_once);
  /// Takes the damaged files that the owner has deleted out of the books.
  void look_at_damaged_files(AlarmDesk& desk, Instant now);

 private:
  std::string path_of(const std::string& board) const;

  std::string folder_;
  std::set<std::string> unsaved_;
  std::map<std::string, RateLimit> writes_;
  bool has_failed_ = false;
  Instant next_look_ = Instant::min();
};

}  // namespace signet
