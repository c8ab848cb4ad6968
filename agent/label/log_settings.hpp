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

/// What the log's known jobs say about reading it. Any job knows how its times are written, but
/// only one that reads periods has the rows and columns that matter.
DataSpec spec_of_jobs(const BoardLog& log);

/// Takes the settings from the log's known jobs, and otherwise from the log itself. `group_column`
/// may be "". Fails like find_log() and Table::read_start(), and with Mismatch for a log without
/// numbers.
Result<LogSettings> settings_of(const BoardLog& log, const std::string& group_column,
                                const DataFiles& files);

/// Only a job may know where the times of a log are. If the log has none yet, this adds that remedy
/// to an error with the cause PeriodsWithoutTimes.
Error with_advice_on_job(const BoardLog& log, Error error);

}  // namespace signet
