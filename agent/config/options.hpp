#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "agent/config/config.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"
#include "core/predict/predict.hpp"

namespace signet {

/// Command line of `signet-agent run` and `serve`.
struct AgentOptions {
  std::optional<std::string> config_file;
  std::optional<std::string> name, coordinator, data_path, shard, log_level;  ///< override the file
  bool check = false;                     ///< check configuration and data, then exit
  std::optional<std::string> encryption;  ///< overrides the file
  std::string board_root = {};            ///< see AgentConfig
  std::string trainer_command = {};       ///< program to start, which computes the gradients
  bool serve = false;                     ///< stay after a run, and take part in the next one
  /// Starts this program again, also after an upgrade has replaced its file.
  std::string program = "/proc/self/exe";

  bool operator==(const AgentOptions&) const = default;
};

/// Command line of `signet-agent join`.
struct JoinOptions {
  std::string token;  ///< "-": read it from the standard input
  std::string config_file = "/etc/signet/agent.toml";
  std::optional<std::string> name = {}, data_path = {};
  bool start = true;                           ///< start the service, if there is systemd
  double timeout_s = 0;                        ///< 0: the default
  std::vector<std::string> boot_folders = {};  ///< in place of `token`: folders with a token file
  bool shares_readings = false;

  bool operator==(const JoinOptions&) const = default;
};

/// Command line of `signet-agent doctor`.
struct DoctorOptions {
  std::string config_file = "/etc/signet/agent.toml";
  bool json = false;
  double timeout_s = seconds(kAttemptMax);  ///< per address of the coordinator

  bool operator==(const DoctorOptions&) const = default;
};

/// Command line of `signet-agent label`.
struct LabelOptions {
  std::vector<std::string> period = {};  ///< FROM, TO and CLASS; empty: the periods are listed
  std::optional<std::string> config_file = {}, job = {}, data_path = {};
  std::optional<std::string> group = {};  ///< VALUE, or COLUMN=VALUE
};

/// Command line of `signet-agent allow`.
struct AllowOptions {
  std::string path;
};

/// Command line of `signet-agent bench`.
struct BenchOptions {
  double seconds = 20;                        ///< approximate total duration
  std::optional<std::string> json_file = {};  ///< additional output file

  bool operator==(const BenchOptions&) const = default;
};

/// Command line of `signet-agent predict` with --follow or --config.
struct FollowOptions {
  PredictOptions predict;
  std::optional<std::string> path = {}, config_file = {}, mqtt = {}, name = {};
  bool once =
      false;  ///< predict.data are predicted with the configuration, and nothing is followed
};

/// Command line of `signet-agent record`.
struct RecordOptions {
  std::string folder;
  std::vector<std::string> topics = {};
  std::optional<std::string> mqtt = {};
};

/// The error of a broker's address, which does not repeat a password.
inline constexpr std::string_view kBrokerAddressRule =
    "is not the address of a broker; write mqtt://HOST, mqtt://USER:PASSWORD@HOST:PORT, or "
    "mqtts:// "
    "for TLS";

/// The parsed command line of an agent.
using AgentCommand =
    std::variant<AgentOptions, JoinOptions, DoctorOptions, AllowOptions, BenchOptions,
                 PredictOptions, FollowOptions, RecordOptions, LabelOptions, ExitNow>;

/// Parses the arguments, without the program's name. Help, version and sample-config end with code
/// Done. Unknown words, missing values and invalid values end with Usage.
AgentCommand parse_agent_options(const std::vector<std::string>& arguments);

/// Command line options override the file, which overrides the defaults. The default socket for
/// trainers is in `runtime_folder`, which only a service has; a check of the service's file assumes
/// that folder. Fails with Malformed ("--shard: error"), like check_encryption(), or with Missing
/// if there are neither data nor a way to a trainer.
Result<AgentConfig> merge_agent_config(const AgentConfig& file, const AgentOptions& options,
                                       std::string runtime_folder = "");

}  // namespace signet
