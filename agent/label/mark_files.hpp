// The agent cannot write beside a log, so it keeps the coordinator's marks with its models:
// NAME.marks has all of them, as the bytes of a ModelOffers. From the taken ones, it writes a table
// of periods for each log: NAME.periods for data.path, and NAME.JOB.periods for one of data.paths.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/input/periods/new_line.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

// `state_folder` is as for models_of_board().

/// The table of each log, by the log's path.
std::map<std::string, std::string> mark_tables(const AgentConfig& config,
                                               const std::string& state_folder);
/// Mark::log for a data path of the configuration.
std::string name_of_log(const AgentConfig& config, const std::string& path);

/// The path of a mark's log; "" if the configuration no longer has it.
std::string log_of(const AgentConfig& config, const Mark& mark);

NewLine line_of(const Mark& mark);

/// The oldest first. A damaged file is logged and has none, so that the coordinator sends its marks
/// again.
std::vector<Mark> read_marks(const AgentConfig& config, const std::string& state_folder);
/// Writes only the files that change. Fails like write_file_atomically().
Status save_marks(const std::vector<Mark>& marks, const AgentConfig& config,
                  const std::string& state_folder);

}  // namespace signet
