#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/config/config.hpp"
#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Progress output on the terminal.
enum class Progress {
  Auto,  ///< Line on a terminal, otherwise Log
  Line,  ///< one line that is overwritten
  Log,   ///< a new line every few seconds
  None,
};

/// Parses the option --progress: "auto", "line", "log" or "none". Otherwise appends a line to
/// `message`.
void parse_progress(const std::string& word, Progress& into, std::string& message);

/// Command line of `signet-coordinator run` and `serve`.
struct CoordinatorOptions {
  std::string job_file;  ///< "" for `serve`
  std::optional<std::string> config_file;
  std::optional<std::string> listen, state, control, data_path, export_path,
      log_level;                         ///< override the configuration file
  JobOverrides overrides;                ///< override the job file
  std::optional<std::string> json_file;  ///< file for the final report
  bool fresh = false;                    ///< begin a new run, even if there is a saved one
  Progress progress = Progress::Auto;
  bool check = false;  ///< check configuration, job and data, then exit
  std::optional<std::string> encryption, fleet, page;  ///< override the configuration file
  bool serve = false;                                  ///< stay, and take jobs from `signet start`

  bool operator==(const CoordinatorOptions&) const = default;
};

/// Command line of `signet-coordinator announce`.
struct AnnounceOptions {
  CoordinatorOptions machine;  ///< only config_file, listen and fleet are used

  bool operator==(const AnnounceOptions&) const = default;
};

/// The parsed command line of a coordinator.
using CoordinatorCommand = std::variant<CoordinatorOptions, AnnounceOptions, ExitNow>;

/// Parses the arguments, without the program's name. Help, version, sample-job and sample-config
/// end with code Done. Unknown words, missing values and invalid values end with Usage.
CoordinatorCommand parse_coordinator_options(const std::vector<std::string>& arguments);

/// Command line options override the file, which overrides the defaults. Fails with Malformed
/// ("--listen: error") or Mismatch (incompatible addresses). Does not apply the job's overrides;
/// see with_overrides().
Result<CoordinatorConfig> merge_coordinator_config(const CoordinatorConfig& file,
                                                   const CoordinatorOptions& options);

}  // namespace signet
