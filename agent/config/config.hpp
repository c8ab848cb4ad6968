#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "agent/guest/guest.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/config/rules.hpp"

namespace signet {

/// The part of the data that this board uses: samples i with i mod count == index.
struct Shard {
  std::size_t index = 0;  ///< 0 to count - 1
  std::size_t count = 1;

  bool operator==(const Shard&) const = default;
};

/// How a board stores the current model.
struct ModelRules {
  std::string file = {};                   ///< "": in the state folder of the service
  Duration every = std::chrono::hours(1);  ///< minimum interval; zero: never
  bool onnx = false;
  std::string first_name = {};  ///< not a key: see EnrolledName::first(); "" if it is not known

  bool operator==(const ModelRules&) const = default;
};

/// Selects the data that are used if new ones keep arriving.
struct KeepRules {
  std::uint64_t samples = 0;  ///< number of the newest ones; 0: all
  Duration age{};             ///< maximum age; zero: any
  bool deletes = false;       ///< delete files without any used data

  bool any() const { return samples > 0 || age > Duration::zero(); }
  bool operator==(const KeepRules&) const = default;
};

/// The privacy budget of a board over all runs.
struct PrivacyRules {
  std::optional<double> epsilon_max = {};  ///< none: no limit, and jobs need not be private
  double delta = 1e-5;
  std::string ledger = {};  ///< "": in the state folder of the service

  bool operator==(const PrivacyRules&) const = default;
};

/// Whether `signet upgrade` may upgrade a board. Auto: unless it has a privacy limit.
enum class UpgradeMode { Auto, On, Off };

/// The configuration of a board. All other settings come from the coordinator.
struct AgentConfig {
  std::string name;  ///< "": that of the key, or without a key that of the host
  std::string coordinator = "tcp://127.0.0.1:7300";  ///< one address or several, with commas
  std::string data_path;                             ///< folder or file with the training data
  std::string shard;                                 ///< "i/n", or "" for all samples
  std::string data_memory = {};    ///< limit, such as "128 MB"; "": a quarter of the memory
  std::string log_level = "info";  ///< debug, info, warning, error
  std::string server_key = {};     ///< public key of the coordinator; "": none
  std::string key_file = {};       ///< file with this board's key pair; "": none
  config::EncryptionMode encryption = config::EncryptionMode::Auto;
  std::size_t batch = 0;    ///< samples per vote; 0: as the job says
  std::size_t threads = 0;  ///< threads that compute a vote; 0: processors minus one
  GuestRules guest = {};    ///< when training pauses for other work
  ModelRules model = {};
  KeepRules keep = {};
  std::string trainer_socket = {};  ///< Unix socket for trainers; "": in the service's folder
  std::string board_root = {};  ///< folder with /sys and /proc of the board; not a key of the file
  /// Columns of this board's tables, with the names that the job has for them.
  std::map<std::string, std::string> renamed = {};
  PrivacyRules privacy = {};
  std::map<std::string, std::string> job_paths = {};  ///< in place of data_path, by the job's name
  std::string encoding = {};                          ///< of this board's logs; "": as the job says
  /// Not a key: the tables of the coordinator's marks, as in DataFiles; see mark_tables().
  std::map<std::string, std::string> further_periods = {};
  /// By the job's name: where its watcher finds new samples, if not among its training data.
  std::map<std::string, std::string> watched_paths = {};
  UpgradeMode upgrades = UpgradeMode::Auto;
  bool shares_readings = false;  ///< its alarms have a curve of their columns

  /// `files` with the column names, the encoding and the further periods of this board's logs.
  DataFiles own_files(DataFiles files) const {
    files.renamed = renamed;
    files.encoding = encoding;
    use_further_periods(further_periods, files);
    return files;
  }

  /// The training data for a job; "" if there are none.
  const std::string& data_path_of(const std::string& job) const {
    const auto own = job_paths.find(job);
    return own == job_paths.end() ? data_path : own->second;
  }
  const std::string& watched_path_of(const std::string& job) const {
    const auto own = watched_paths.find(job);
    return own == watched_paths.end() ? data_path_of(job) : own->second;
  }
  bool has_data() const { return !data_path.empty() || !job_paths.empty(); }
  bool operator==(const AgentConfig&) const = default;
};

/// User of the packaged service.
inline constexpr const char* kServiceUser = "signet-agent";
/// Its runtime folder.
inline constexpr const char* kRuntimeFolder = "/run/signet-agent";

/// Stands for a coordinator that is found by mDNS.
inline constexpr std::string_view kMdns = "mdns";
/// True if `coordinator` contains that word.
bool looks_for_coordinator(const std::string& coordinator);
/// The addresses of `coordinator` without that word, separated by commas; may be "".
std::string fixed_addresses(const std::string& coordinator);

/// "2/8" is part 2 of 8, counted from 0, and "" all samples. None for other texts.
std::optional<Shard> parse_shard(std::string_view text);

/// Parses a size such as "128 MB"; 0 for "", which selects a quarter of the board's memory. None
/// for other texts and for sizes below 1 MB.
std::optional<std::uint64_t> parse_memory(std::string_view text);

/// Derives an agent's name from that of a host: replaces invalid characters by '-' and truncates it
/// to 64. An empty name becomes "agent".
std::string name_from_host(std::string_view host);

/// Checks that the keys are complete, and that traffic to other machines is encrypted unless this
/// was switched off. Fails with Mismatch, naming the settings to change.
Status check_encryption(const AgentConfig& config);

/// Parses a board's configuration file; `file` is only used in errors. Fails with Malformed and a
/// line "file:line: key: error" for each error.
Result<AgentConfig> parse_agent_config(std::string_view text, const std::string& file);

/// The commented configuration file with all defaults, which the package installs.
std::string sample_agent_config();

/// The same file with the values of `config`.
std::string agent_config_text(const AgentConfig& config);

/// The keys as a Markdown table for docs/configuration.md.
std::string agent_key_markdown();

}  // namespace signet
