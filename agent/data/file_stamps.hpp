#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace signet {

/// State of a file or folder when it was checked. Missing files have a stamp as well.
struct FileStamp {
  std::string path;
  std::uintmax_t size = 0;
  std::filesystem::file_time_type changed;

  bool operator==(const FileStamp&) const = default;
};
FileStamp stamp_of(const std::string& path);

/// The tables that `path` selects, sorted by their last change: one csv file; the files of a
/// pattern such as /var/log/sensors/*.csv; or the training tables of a folder, which are train.csv,
/// else train*.csv, else all tables whose names do not begin with test. Each may end in .gz.
///
/// `rotated`: includes their versions by logrotate (train.csv.1, train.csv-20240531.gz). Empty if
/// there are none.
std::vector<std::string> table_files(const std::string& path, bool rotated);

/// A path with representative data: `path` itself, or the newest table if it selects several.
std::string example_of(const std::string& path);

}  // namespace signet
