#pragma once

#include <string>

#include "core/base/result.hpp"

namespace signet {

/// The file of a table of periods, while one command changes it. Another command waits meanwhile,
/// so that neither loses the other's line.
class TableFile {
 public:
  explicit TableFile(std::string path);
  ~TableFile();
  TableFile(const TableFile&) = delete;
  TableFile& operator=(const TableFile&) = delete;

  /// True if there is no file, or one without any bytes. A link is never new, so that root does not
  /// create a file where the folder's owner points it.
  bool is_new() const;

  /// Replaces the file atomically by `text` in UTF-8. It keeps its owner, mode and access control
  /// list. A new one is readable for all users, and gets the owner of its folder, who may then
  /// correct it. Fails like write_file_atomically(). No other thread may create files meanwhile.
  Status write(const std::string& text) const;

 private:
  std::string path_;
  int folder_fd_;
};

}  // namespace signet
