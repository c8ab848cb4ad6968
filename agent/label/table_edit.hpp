#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/input/periods/new_line.hpp"
#include "core/input/periods/period_table.hpp"

namespace signet {

/// A table of periods with the period of a command in it.
struct TableEdit {
  std::string text;
  std::size_t index = 0;                ///< of that period among those of the table
  std::optional<Period> replaced = {};  ///< as its line was before, if that has changed
};

/// A table that has only its header.
PeriodTable empty_table(const std::string& path);

/// A new table with a header and these checked lines.
std::string table_text(const std::vector<NewLine>& lines);

/// True if both begin at the same time, for the same group.
bool have_same_start(const Period& one, const Period& other);

/// Gives the end and the label of `line` to the periods with its start. If there is none, it adds
/// the line, in the table's order of columns and with its separator and line ends. A table that
/// lacks the column of the line's group gets it. All else stays.
///
/// Fails like parse_period_table() for the new text, and with Malformed if any period would be
/// misread.
Result<TableEdit> edit_table(PeriodTable table, const NewLine& line, const DataSpec& spec);

}  // namespace signet
