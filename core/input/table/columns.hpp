#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/input/table/header.hpp"

namespace signet {

enum class ColumnRole {
  Feature,
  Label,
  Target,
  Category,
  Unused,    ///< ignored by the job, row names, groups or times
  Nameless,  ///< remains of a spreadsheet beside the table; must be empty
};

struct TableColumn {
  std::string name;
  ColumnRole role = ColumnRole::Feature;
  std::size_t slot = 0;  ///< index among the features, targets or categories
  /// The unit that cells may have; none if it is not known yet.
  std::optional<std::string> unit = {};
};

/// The meaning of the columns of a table.
struct TableColumns {
  std::vector<TableColumn> all;  ///< in the order of the file
  Cells features;                ///< unique names, by slot
  bool has_rows = false;         ///< false: no row is complete, so that the features cannot be told
  std::vector<std::size_t> times;  ///< date and time of day, or one column with both, if needed
  bool needs_times = true;         ///< false: they are only passed on
  std::optional<std::size_t> group;
};

/// Gives the columns their roles by the job and the first rows, and adds a remark for each guess.
/// Columns of times are no features unless the job names them, nor are columns of words if the
/// model takes just the others.
///
/// Fails with Mismatch (a column of the job is missing, or no feature is left) or
/// Malformed (rows are longer than the header, or the name or unit of an input is invalid text).
Result<TableColumns> find_columns(Reading& reading, const TableStart& start);

}  // namespace signet
