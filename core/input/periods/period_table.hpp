#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/data_files.hpp"
#include "core/input/periods/period.hpp"

namespace signet {

/// A table with the columns from, to and label; docs/data.md has its rules.
struct PeriodTable {
  std::string path;
  std::vector<Period> periods = {};       ///< in the order of their lines
  std::vector<std::string> remarks = {};  ///< about dates that could be read in two ways
  // For adding a line:
  std::string text = {};  ///< the whole file in UTF-8
  char separator = ',';
  std::vector<std::string> columns = {};       ///< their names in lower case
  std::vector<std::size_t> header_lines = {};  ///< joined tables repeat their header
};

/// The tables of DataFiles::further_periods have the coordinator's marks; see Period::yields.
enum class PeriodOrigin { Owner, Marks };

/// Parses a table as editors and spreadsheets save it. `spec` gives the column of groups, and the
/// order of dates if the table does not show it. No line is ever skipped for being unreadable.
///
/// Fails with Mismatch if the file lacks the header, so that it may have another purpose, and with
/// Malformed and the line's number for a wrong line. The cause is UnreadablePeriods.
Result<PeriodTable> parse_period_table(ByteView bytes, const std::string& path,
                                       const DataSpec& spec,
                                       PeriodOrigin origin = PeriodOrigin::Owner);

/// The same for a file, up to DataFiles::end. Also fails with Missing or Denied.
Result<PeriodTable> read_period_table(const std::string& path, const DataSpec& spec,
                                      const DataFiles& files);

/// True if a text that may also be the name of a column is meant as the path of such a table.
bool names_period_table(const std::string& text, const DataSpec& spec, const DataFiles& files);

}  // namespace signet
