#pragma once

#include <string>

#include "core/input/periods/period_table.hpp"

namespace signet {

/// A period as the owner has typed it.
struct NewLine {
  std::string from, to, label;
  std::string group_column = {}, group = {};  ///< both "" if it is for all groups
};

/// Checks the texts. Times that a later edit of the table could make ambiguous are rewritten with
/// the year first. Fails with Malformed, like parse_period(), or if no table could hold the label.
Result<NewLine> checked_line(NewLine line);

/// A table that has only its header.
PeriodTable empty_table(const std::string& path, const NewLine& line);

/// The text of `table` with this line at its end, in the table's order of columns and with its
/// separator and line ends. Fails with Mismatch if the table lacks the column of the line's group.
Result<std::string> with_line(const PeriodTable& table, const NewLine& line);

}  // namespace signet
