// A *fast log* has several rows a second, as that of an accelerometer has.
#pragma once

#include <cstddef>
#include <string>

#include "cli/init/column_uses.hpp"

namespace signet {

/// The rows between two predictions from the statistics of windows of `rows`. It is 1 unless the
/// log is fast. A log without times counts as fast if its windows are long.
std::size_t prediction_step(std::size_t rows, const TableTimes& times);

/// The advice to use --window; "" unless a job would judge the single rows of a fast log.
std::string window_advice(const InitCommand& command, const TableSurvey& survey,
                          const ColumnUses& uses);

}  // namespace signet
