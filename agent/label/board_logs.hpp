#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "agent/model/board_models.hpp"
#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// The model files, as a command finds them that runs beside the agent. `state_folder` is that
/// of the service, or "".
BoardModels models_of_board(const AgentConfig& config, const std::string& state_folder);
/// The file of `signet set`, which lies beside those.
std::string settings_path_of(const AgentConfig& config, const std::string& state_folder);
/// See apply_settings().
AgentConfig with_saved_settings(AgentConfig config, const std::string& state_folder);

/// What a job does with a table of periods; the most important use comes first.
enum class PeriodUse { Labels, LeavesOut, None };

/// A job that has a model on this board, or that the board has saved.
struct KnownJob {
  std::string name;
  PeriodUse use = PeriodUse::None;
  DataSpec spec = {};  ///< with the classes of its model, if it has one
};

/// A data path of the board.
struct BoardLog {
  std::string path;
  std::vector<KnownJob> jobs = {};       ///< those on this path, by their use, the newest first
  std::vector<std::string> named = {};   ///< the jobs of data.paths that have this path
  std::vector<std::string> others = {};  ///< the board's known jobs on other paths
  std::string doubt_of_sharing = {};     ///< a warning if another log has the same table of periods

  PeriodUse use() const { return jobs.empty() ? PeriodUse::None : jobs.front().use; }
  /// Lets the settings of this job decide how the log is read, unless it ignores periods.
  void prefer(const std::string& job);
  /// A warning if the board knows jobs, and none of them reads the periods of this path; else "".
  std::string doubt_of_use(const std::string& table) const;
};

/// Each path of the configuration once, with data.path first, and `further_path` unless it is "".
std::vector<BoardLog> board_logs(const AgentConfig& config, const std::string& state_folder,
                                 const std::string& further_path = "");

/// True if two paths differ only in their spelling, as "./logs/" and "logs" do.
bool is_same_path(const std::string& one, const std::string& other);

/// False for a path of photos, sounds or arrays, and for a folder without tables.
bool has_tables(const BoardLog& log, const DataFiles& files);

/// The log that a new period is meant for: the only one with tables, or else the only one of a job
/// for faults. Fails with Mismatch if there are several, and with Missing if there is none.
Result<BoardLog> only_log(std::vector<BoardLog> logs, const DataFiles& files);

}  // namespace signet
