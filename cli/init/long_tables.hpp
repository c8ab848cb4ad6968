// Tables with one line per reading whose columns Signet does not know by their names.
#pragma once

#include <string>

#include "cli/init/column_uses.hpp"

namespace signet {

/// Sets the columns of --sensor-column and --value-column in `spec`. Fails with Mismatch if the
/// table `source` lacks one, or if a missing option cannot be guessed.
Status take_reading_columns(const InitCommand& command, const Source& source,
                            const DataFiles& files, DataSpec& spec);

/// A remedy if `name`, which is no column, is a word in one; else "".
std::string advice_on_sensor(const TableSurvey& survey, const std::string& name);

/// A warning if the group that init has chosen may name different sensors, whose values would then
/// share one input and one scale; else "".
std::string doubt_of_group(const InitCommand& command, const TableSurvey& survey,
                           const ColumnUses& uses);

}  // namespace signet
