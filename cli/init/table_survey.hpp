#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "core/base/data_files.hpp"
#include "core/data/spec.hpp"
#include "core/input/sources.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {

struct SurveyedColumn {
  std::string name;
  std::vector<std::string> cells = {};  ///< one for each row; "" if it is missing
  ColumnContent content = {};
  /// For each row its number or, in a column of words, that of its word; NaN if it is missing.
  std::vector<double> values = {};
  /// The rows with each word. In a column of numbers, these are the cells that are no numbers.
  std::map<std::string, std::size_t> words = {};

  bool has_numbers() const { return content.kind == CellKind::Numbers; }
  /// The values that are not missing, in ascending order.
  std::vector<double> sorted_values() const;
  std::size_t different_values() const;
};

/// The first rows of tables, up to about a million cells.
struct TableSurvey {
  std::vector<SurveyedColumn> columns;  ///< those with a name, in the order of the first file
  std::size_t rows = 0;
  bool is_whole = true;  ///< there are no more rows
  /// The `header` of files without one, and the `interval_ms` of a long table.
  TableSpec table;
  /// Numbers and texts that stand for missing values in columns of numbers, where they are NaN.
  std::vector<std::string> missing_codes;
};

/// `group` is the job's data.group, or "". Fails like Table, and with Mismatch without rows.
Result<TableSurvey> survey_tables(const Sources& sources, const std::string& group,
                                  const DataFiles& files);

}  // namespace signet
