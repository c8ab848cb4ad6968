// A *saved run* is a state file that no coordinator has open. This module finds such runs and their
// model files, and describes them with the same answers as a running one.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "coordinator/control/run_list.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Opens a state file to read from it. Merges rounds that a killed coordinator left beside the
/// file, as the next coordinator would; does not change anything else. A file that this user may
/// not write, such as one on a read-only disk, is copied to a temporary folder first. Fails like
/// Store::open().
Result<std::shared_ptr<Store>> open_saved_run(const std::string& state_file);

/// Like open_saved_run(), for a file that a coordinator may be using: fails without a long wait.
Result<std::shared_ptr<Store>> open_unless_running(const std::string& state_file);

/// State of a run without a coordinator, from its state file.
struct SavedRun {
  StatusAnswer status;
  std::vector<AgentAnswer> agents;
  RunResult result;
  std::set<std::string> participants = {};  ///< the agents whose data were accepted
  Coverage last = {}, best = {};            ///< of its last and its best model
};

/// Who may have locked a state file. A reader soon lets go of it, so that waiting is worthwhile.
enum class LockedBy { Coordinator, Reader };

/// Fails with Unavailable if the file stays locked, Missing if it contains no run, or like
/// open_saved_run().
Result<SavedRun> read_saved_run(const std::string& state_file,
                                LockedBy holder = LockedBy::Coordinator);

/// Replaces the traffic in a run's saved results. Fails like open_saved_run() and the store.
Status save_traffic(const std::string& state_file, const BoardTraffic& traffic);

/// Time of the last change of a file, in seconds since 1970; 0 if there is none.
std::int64_t last_change(const std::string& path);

/// The name of a run in `signet runs`, from the path of its state file.
std::string id_of_run(const std::string& state_file);

enum class WhichRuns {
  All,
  SetAside,  ///< only state files with a date in their name, which no coordinator uses
};
/// The runs in `folder`: its state files, then the numbered runs of `serve`. Those that cannot be
/// read have the state Unreadable. Does not open the run with the id `except`. Fails like
/// names_in().
Result<std::vector<RunResult>> list_runs(const std::string& folder, WhichRuns which,
                                         const std::string& except = {});

}  // namespace signet
