#pragma once

#include <cstddef>

#include "cli/init/column_uses.hpp"

namespace signet {

/// The median number of rows in a file or group; 0 unless each has one answer and successive rows.
std::size_t usual_recording_rows(const TableSurvey& survey, const ColumnUses& uses);

}  // namespace signet
