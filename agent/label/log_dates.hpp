#pragma once

#include "core/input/table/header.hpp"

namespace signet {

/// The order of day, month and year in a log, as `signet init` finds it. `start` is that of a
/// typical file. Unknown if the dates need no order, or if it would be a guess.
DateOrder order_of_dates(const TableStart& start, const Sources& sources, const DataSpec& spec,
                         const DataFiles& files);

}  // namespace signet
