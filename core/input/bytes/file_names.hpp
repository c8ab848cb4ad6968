#pragma once

#include <string>
#include <vector>

namespace signet {

/// "a/b/" and "c" for "a/b/c".
std::string folder_part(const std::string& path);
std::string name_part(const std::string& path);
/// `path` with "/" at its end.
std::string as_folder(const std::string& path);

std::string without_gz(const std::string& name);
/// True for the endings of xz, zstd, bzip2 and lz4.
bool has_other_compression(const std::string& name);

/// True for files and folders that operating systems, cameras and network drives create.
bool is_system_file(const std::string& name);

/// False for these, and for jobs, models, notes and scripts.
bool may_hold_data(const std::string& name);

/// "walk" for walk.csv, walk.3f2a.csv, walk_01.csv and "walk 2024-05-31.csv". A class of the job
/// keeps its number, as in fan_1.csv.
std::string label_of_file(const std::string& path, const std::vector<std::string>& classes);

/// The name before logrotate appended ".1", "-20240531" or ".2.gz".
std::string unrotated(const std::string& name);

/// Moves a count or date from before the ending to the end, where logrotate has it: "log.csv.1" for
/// "log.1.csv", and "log.csv-20240531" for "log_20240531.csv.gz". Returns other names as they are.
std::string with_rotation_last(const std::string& name);

/// Equal for the files of one logger, whose paths differ in a date or count.
std::string series_of_name(const std::string& path);

/// Sorts names with their numbers by value, and rotated versions before their successors.
/// `of_one_log`: names such as "log.1.csv" are rotated versions, too.
void sort_oldest_first(std::vector<std::string>& names, bool of_one_log = false);

/// series_of_name(), which is also the same for log.1.csv and log.csv.
std::string logger_of_name(const std::string& path);

}  // namespace signet
