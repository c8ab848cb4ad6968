#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/log_time.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Reads a complete file. Fails with Missing or Denied, naming the path.
using ReadFile = std::function<Result<Bytes>(const std::string& path)>;

/// Returns the sorted names of all files and folders in a folder; those of folders end with "/".
/// Fails like ReadFile.
using ListFolder = std::function<Result<std::vector<std::string>>(const std::string& path)>;

/// A file or pipe that is read in pieces.
struct OpenedFile {
  std::uint64_t size = 0;               ///< in bytes; 0 if unknown
  std::function<Result<Bytes>()> next;  ///< returns the next bytes, and none at the end
  std::function<bool()> idle = {};      ///< only for pipes: true if next() would have to wait
  /// Returns up to `count` bytes from `offset` on, without an effect on next(). Empty for pipes.
  std::function<Result<Bytes>(std::uint64_t offset, std::size_t count)> read_at = {};
};
using OpenFile = std::function<Result<OpenedFile>(const std::string& path)>;

class ReadingAids;  // core/base/reading_aids.hpp

/// Access to files for modules without I/O. core/platform has the implementation.
struct DataFiles {
  ReadFile read;
  ListFolder list;
  OpenFile open = {};  ///< empty: files are read as a whole
  /// Names of columns in these files, with the names that jobs and models have for them.
  std::map<std::string, std::string> renamed = {};
  /// That of the logs among these files, in place of the job's data.encoding; "": the job's.
  std::string encoding = {};
  /// Null: one thread, no cache, and no progress bar.
  std::shared_ptr<ReadingAids> aids = {};
  /// The offset of the machine's time zone from UTC at a moment. Empty: the zone is unknown.
  std::function<std::int32_t(std::int64_t utc_ms)> zone_offset_ms = {};
  /// By the path of a log: a further table of periods that is not beside it, and need not exist.
  std::map<std::string, std::string> further_periods = {};
  /// By the path of a log: the folder of its kept rows (kept_rows.hpp), which need not exist.
  std::map<std::string, std::string> kept_rows = {};
  /// Logs and tables of periods are read as if they ended before this time.
  std::optional<LogTime> end = {};
  /// By the path of a log: a line from which on all rows are known to be after `end`. It saves
  /// parsing them.
  std::map<std::string, std::uint64_t> end_lines = {};
  /// Rows before this time give no samples, but later ones may need them.
  std::optional<LogTime> samples_from = {};
};

/// Sets DataFiles::further_periods. The rows that are kept for NAME.periods are in NAME.faults.
inline void use_further_periods(const std::map<std::string, std::string>& tables,
                                DataFiles& files) {
  files.further_periods = tables;
  for (const auto& [log, table] : tables)
    files.kept_rows[log] = table.substr(0, table.rfind('.')) + ".faults/";
}

}  // namespace signet
