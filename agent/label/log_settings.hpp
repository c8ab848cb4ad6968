#pragma once

#include <string>

#include "agent/label/board_logs.hpp"
#include "core/input/sources.hpp"

namespace signet {

/// How to read the rows of a log with their periods.
struct LogSettings {
  DataSpec spec;      ///< takes its labels from periods, and has no windows
  Sources sources;    ///< the oldest first
  std::string table;  ///< the path of its table of periods, which need not exist
};

/// Takes the settings from the log's known jobs, and otherwise from the log itself. `group_column`
/// may be "". Fails like find_log() and Table::read_start(), and with Mismatch for a log without
/// numbers.
Result<LogSettings> settings_of(const BoardLog& log, const std::string& group_column,
                                const DataFiles& files);

}  // namespace signet
