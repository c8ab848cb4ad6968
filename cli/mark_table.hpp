// A board's marks as a table of periods, in both directions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "coordinator/control/alarm_protocol.hpp"
#include "core/base/data_files.hpp"

namespace signet {

struct MarkTableOptions {
  std::string board;
  std::string job = {};  ///< "": the board's only log
  /// The table's column of groups; "": it has none.
  std::optional<std::string> group_column = {};
};

/// One mark for each period. Fails like read_period_table() and mark_of(), with the line's number,
/// and with Full beyond kBoardMarksMax. Fails with Mismatch if a further column may have groups,
/// and `options` do not say whether it does.
Result<std::vector<MarkOrder>> read_mark_table(const std::string& path,
                                               const MarkTableOptions& options,
                                               const DataFiles& files);

/// The marks that count, or will once the board has them. A table cannot have two labels for a row,
/// so a mark without a class keeps only the parts that no other mark has. Fails with Missing if a
/// mark has a group, and the name of their column is unknown.
Result<std::string> mark_table_text(const MarksAnswer& answer, const MarkTableOptions& options);

}  // namespace signet
