#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"
#include "core/export/model_labels.hpp"

namespace signet {

/// The models in use, as a command finds them that runs beside the agent. `state_folder` is that
/// of the service, or "".
std::vector<ModelLabels> models_in_use(const AgentConfig& config, const std::string& state_folder);

/// What a job does with a table of periods; the most important use comes first.
enum class PeriodUse { Labels, LeavesOut, None };

/// A job that has a model on this board.
struct KnownJob {
  std::string name;
  PeriodUse use = PeriodUse::None;
  DataSpec spec = {};  ///< with the model's features and classes
};

/// A data path of the board.
struct BoardLog {
  std::string path;
  std::vector<KnownJob> jobs = {};       ///< those on this path, sorted by their use
  std::vector<std::string> named = {};   ///< the jobs of data.paths that have this path
  std::vector<std::string> others = {};  ///< the board's known jobs on other paths

  PeriodUse use() const { return jobs.empty() ? PeriodUse::None : jobs.front().use; }
  /// A warning if the board knows jobs, and none of them reads the periods of this path; else "".
  std::string doubt_of_use(const std::string& table) const;
};

/// Each path of the configuration once; data.path comes first.
std::vector<BoardLog> board_logs(const AgentConfig& config, const std::string& state_folder);

/// False for a path of photos, sounds or arrays, and for a folder without tables.
bool has_tables(const BoardLog& log, const DataFiles& files);

/// The log that a new period is meant for: the only one with tables, or else the only one of a job
/// for faults. Fails with Mismatch if there are several, and with Missing if there is none.
Result<BoardLog> only_log(std::vector<BoardLog> logs, const DataFiles& files);

}  // namespace signet
