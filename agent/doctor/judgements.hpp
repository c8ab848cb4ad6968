#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "agent/doctor/finding.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/dialler.hpp"
#include "core/platform/net/reach.hpp"
#include "core/platform/process/control_group.hpp"

namespace signet {

struct DataSpec;

// Evaluates what the checks have found. No function here accesses the machine.

/// Memory of an agent in training, in bytes per parameter: 21 for replica, momentum, gradient and
/// statistics, the rest for a snapshot or update that arrives.
inline constexpr std::uint64_t kBytesPerParameter = 32;

/// Summary of a board's data without a job, in the first format that has files at `path`. All
/// columns of a table count as features. `keeps`: data.keep is set. `is_private`: the board takes
/// only private jobs, which skip any number of bad rows. `of_job` are the settings for a log that
/// cannot be read without them; it may be null.
Finding look_at_data(const std::string& path, const DataFiles& files, bool keeps = false,
                     bool is_private = false, const DataSpec* of_job = nullptr);

/// `cgroup` is that of this process. `shown` is as for judge_service(), or "" without a service.
Finding judge_memory(Result<std::uint64_t> available, const MemoryCgroup& cgroup = {},
                     std::string_view shown = "");

/// `folder` is the state folder of the service; `writable` tells whether it can be written.
Finding judge_disk(const std::string& folder, const Result<std::uint64_t>& left,
                   const Status& writable);

/// Says which timers the agent uses, and why; see core/base/far_timers.hpp.
Finding judge_distance(const Dialler& dialler);

/// `now`: seconds since 1970 by the board's clock.
Finding judge_clock(std::int64_t now, bool data_have_age = false);

/// Results for one address of the coordinator.
struct AddressCheck {
  std::string address;
  Result<Endpoint> reached;  ///< numeric address that accepted a TCP connection
  std::optional<Result<Handshake>> handshake = {};
  bool encrypted = false;
  std::optional<RoundTrip> round_trip = {};
};
Finding judge_address(const AddressCheck& seen);
/// Turns problems into warnings if another address of the coordinator works.
void settle_addresses(Findings& results);

/// The machine on which the service runs.
struct ServiceHost {
  /// Debian's names, such as "arm64"; "" if unknown.
  std::string program_architecture = {}, system_architecture = {};
  Instant now = {};  ///< by the monotonic clock, like systemd's times
};

/// `shown` is the output of `systemctl show` for the service, as lines KEY=VALUE. The service may
/// not have access to `data_path`.
Finding judge_service(std::string_view shown, const std::string& data_path,
                      const ServiceHost& host = {});

/// True if ProtectHome hides `path` from a service.
bool is_below_home(const std::string& path);

/// Such as "1.5 GB", with powers of 1000.
std::string bytes_text(std::uint64_t bytes);

}  // namespace signet
