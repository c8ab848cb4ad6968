#pragma once

#include <filesystem>
#include <string>

namespace signet {

/// State of a file or folder when it was checked. Missing files have a stamp as well.
struct FileStamp {
  std::string path;
  std::uintmax_t size = 0;
  std::filesystem::file_time_type changed;

  bool exists() const { return changed != std::filesystem::file_time_type::min(); }
  bool operator==(const FileStamp&) const = default;
};

inline FileStamp stamp_of(const std::string& path) {
  std::error_code ignored;
  return {path, std::filesystem::file_size(path, ignored),
          std::filesystem::last_write_time(path, ignored)};
}

}  // namespace signet
