#pragma once

#include "agent/label/log_settings.hpp"
#include "core/config/exit_code.hpp"
#include "core/input/periods/new_line.hpp"

namespace signet {

/// Lets the reading of `log` find `text` in its table.
DataFiles with_table_text(DataFiles files, LogSettings& log, const std::string& text);

/// The normal class of `spec`, and the classes of the log's jobs for faults.
std::vector<std::string> known_classes(const BoardLog& log, const DataSpec& spec);

/// Puts a checked line into the table of `log` if its period has rows, and prints what it covers.
ExitCode mark_period(const BoardLog& log, LogSettings settings, NewLine line,
                     const BoardModels& models, const DataFiles& files);

}  // namespace signet
