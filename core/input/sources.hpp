#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// Selects among the files of a folder, or the arrays of an archive.
enum class Part {
  Train,
  Test,        ///< the test data that accompany the training data at the same path
  Evaluation,  ///< the test data, or else all that is not named as training data
  Any,         ///< the test data, or else the training data
  Unlabelled,  ///< like Any, but all pictures below a folder
};

/// The rows of a table that a later one has, too. They are read only there.
struct RepeatedRows {
  std::string file = {};         ///< the later table; "" if no row is repeated
  std::vector<bool> lines = {};  ///< by their numbers; it ends with the last such line
  bool are_all = false;

  bool has(std::size_t line) const { return line < lines.size() && lines[line]; }
  bool operator==(const RepeatedRows&) const = default;
};

/// A data file.
struct Source {
  std::string path;
  std::string label = {};  ///< name of the folder of its class, if the format has such folders
  Part part = Part::Any;   ///< for archives
  /// Files with the same number continue each other in time; 0 if their rows do not show that.
  std::uint32_t log = 0;
  bool is_rotated = false;   ///< nobody asked for it, so it is left out if it does not fit
  bool is_history = false;   ///< its rows give no samples, but later ones may need them
  bool is_parallel = false;  ///< it ends a log that covers about the same times as the previous one
  RepeatedRows repeated = RepeatedRows();
  std::vector<std::string> period_tables = {};  ///< paths of the tables of periods for this file

  bool operator==(const Source&) const = default;
};

struct Sources {
  std::vector<Source> files;  ///< in the order of their names; rotated versions come first
  std::vector<std::string> remarks = {};  ///< about files that are ignored
};

/// Finds the files of `format` at `paths`: files with any name, folders, or patterns such as
/// logs/2024-??.csv. docs/data.md has the rules. Versions that logrotate has renamed are included
/// if `rotated` is set, or if there are no others.
///
/// Fails with Missing if a folder or pattern has no such files. A file need not exist yet.
Result<Sources> find_sources(const std::string& format, const std::vector<std::string>& paths,
                             Part part, const ListFolder& list, bool rotated = false);

/// The same for a job. If the names of files or folders are the labels of its tables, a folder is
/// searched with its subfolders, as for pictures.
Result<Sources> find_sources(const DataSpec& spec, const std::vector<std::string>& paths, Part part,
                             const ListFolder& list, bool rotated = false);

/// The same for one path, with its DataFiles::further_periods. Private jobs do not get that table,
/// because the coordinator chooses its lines.
Result<Sources> find_with_periods(const DataSpec& spec, const std::string& path, Part part,
                                  const DataFiles& files, bool rotated);

/// True if `path`, which does not exist, stands for tables: as a pattern, or by rotated versions.
/// Also true if a closed folder may hide them.
bool stands_for_files(const std::string& path, const ListFolder& list);

}  // namespace signet
