// Where the tables of periods are: log.labels beside log.csv, and periods.labels in a folder of
// logs or beside a pattern.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/data_files.hpp"

namespace signet {

inline constexpr std::string_view kPeriodsOfFolder = "periods.labels";

/// True for the name of a table of periods, and of the copies that editors and logrotate make.
bool is_period_file(const std::string& name);
/// True for a name such as log.labels.csv, as a spreadsheet may save a table of periods.
bool is_misnamed_period_file(const std::string& name);

/// The table of a single log: log.labels for log.csv and log.csv.2.gz.
std::string period_table_of_file(const std::string& path);
/// The folder that has the table of a pattern: the last one without a wildcard.
std::string folder_of_pattern(const std::string& pattern);

/// The table that belongs to a data path, whether it exists or not.
std::string period_table_of_path(const std::string& path, const ListFolder& list);

/// The copies that logrotate has made of a table, such as log.labels.1.
std::vector<std::string> rotated_copies_of(const std::string& table, const ListFolder& list);
/// The remedy for a table that has such copies.
std::string remedy_for_rotation(const std::string& table, const std::vector<std::string>& copies);

/// Finds the tables for the files of one data path.
class PeriodFiles {
 public:
  /// `list` must outlive this object.
  PeriodFiles(const std::string& path, const ListFolder& list);

  /// The tables that exist for a file of that path, or that may exist in a closed folder.
  std::vector<std::string> tables_of(const std::string& file);
  /// After that, remarks on the files that seem to have their periods, but are not read.
  std::vector<std::string> remarks() const;

 private:
  bool may_exist(const std::string& table);
  bool is_meant_as_table(const std::string& name) const;

  const ListFolder& list_;
  std::string path_, table_;
  bool is_one_file_, is_folder_;
  std::map<std::string, std::optional<std::vector<std::string>>> found_;  // by folder
  std::set<std::string> asked_;  // the tables, and the files that may look like one
};

}  // namespace signet
