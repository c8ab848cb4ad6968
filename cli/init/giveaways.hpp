#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/init/column_uses.hpp"

namespace signet {

/// A warning for each input from which the label or a target follows almost exactly, as from a
/// copy in another unit, or from the number that the label was computed of. For a forecast of
/// `ahead_rows` > 0 rows, the input must foretell the target far better than its own past does.
std::vector<std::string> find_giveaways(const TableSurvey& survey, const ColumnUses& uses,
                                        std::size_t ahead_rows);

}  // namespace signet
