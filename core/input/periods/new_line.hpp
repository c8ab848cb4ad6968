#pragma once

#include <string>
#include <vector>

#include "core/input/periods/period.hpp"

namespace signet {

/// A period as the owner has typed it.
struct NewLine {
  std::string from, to, label;
  std::string group_column = {}, group = {};  ///< both "" if it is for all groups

  /// Takes the argument of --group: VALUE or COLUMN=VALUE.
  void set_group(const std::string& typed);
  /// Without a place; only after checked_line().
  Period period() const;
};

/// Checks the texts. Dates may be typed as the log has them, and are rewritten with the year first,
/// so that no later edit of the table makes them ambiguous. Fails with Malformed, like
/// parse_period(), or if no table could hold the label.
Result<NewLine> checked_line(NewLine line, const DataSpec& log);

/// The first of the `known` classes that differs from `label` only in letter case, unless `label`
/// itself is known. Single letters stay as they are.
std::string known_spelling(const std::string& label, const std::vector<std::string>& known);

}  // namespace signet
