#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/config/rules.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Reaction to a state file that contains a run of another job.
enum class ChangedJob {
  Refuse,     ///< exit with an error
  BeginAnew,  ///< begin a new run, and rename the old state file with its date
};

/// Configuration of the coordinator's machine. The job defines the training.
struct CoordinatorConfig {
  std::string listen = "tcp://127.0.0.1:7300";  ///< for all boards; port 0: any free one
  std::string state;                            ///< "": see state_path()
  std::string export_path;                      ///< "": see export_path()
  std::string control;                          ///< "": see control_path()
  std::string data_path;                        ///< test data; "": no evaluation
  std::string log_level = "info";               ///< debug, info, warning, error
  config::EncryptionMode encryption = config::EncryptionMode::Auto;
  std::string fleet = {};  ///< "": see fleet_path()
  ChangedJob changed_job = ChangedJob::Refuse;
  std::optional<double> writes_gb_per_day = {};  ///< none: see write_limit()
  std::string page = "http://127.0.0.1:7380";    ///< address for browsers; "": none
  std::string mqtt = {};                         ///< address of the MQTT broker; "": none
  std::size_t keep_runs = 0;                     ///< of each job, under `serve`; 0: all
  std::vector<std::string> notify = {};          ///< a program and its arguments; empty: none

  bool operator==(const CoordinatorConfig&) const = default;
};

/// Parses the coordinator's configuration file; `file` is only used in errors. Fails with Malformed
/// and a line "file:line: key: error" for each error.
Result<CoordinatorConfig> parse_coordinator_config(std::string_view text, const std::string& file);

/// The state file: as configured, else "<name of the job>.signet" in the working folder.
std::string state_path(const CoordinatorConfig& config, const Job& job);

/// The file for the trained model: as configured, else the state file with ".safetensors" instead
/// of ".signet". Always ends with ".safetensors".
std::string export_path(const CoordinatorConfig& config, const Job& job);
/// True if an ONNX file is written beside it.
bool exports_onnx(const CoordinatorConfig& config);

/// The control socket for a state file: "<state file>.control".
std::string control_path_of(const std::string& state_file);
inline constexpr std::string_view kControlSuffix = ".control";

/// The control socket: as configured, else control_path_of() the state file.
std::string control_path(const CoordinatorConfig& config, const Job& job);

/// Limit of disk writes in bytes per 24 hours: as configured, else a value with which an SD card
/// lasts for years, or ten times that for other disks.
std::uint64_t write_limit(const CoordinatorConfig& config, bool on_card);

/// True if agents need keys: as configured, else if other machines can connect.
bool encrypts(const CoordinatorConfig& config);

/// The fleet file: as configured, else "signet.fleet" in the folder of the state file.
std::string fleet_path(const CoordinatorConfig& config, const Job& job);
/// The file of the coordinator's key pair: the fleet file with ".key".
std::string fleet_key_path(const std::string& fleet_file);

/// The file of the key for the page: the fleet file with ".page-key".
std::string page_key_path(const std::string& fleet_file);

/// The commented configuration file with all defaults, which the package installs.
std::string sample_coordinator_config();

/// The keys as a Markdown table for docs/configuration.md.
std::string coordinator_key_markdown();

}  // namespace signet
