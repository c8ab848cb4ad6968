#include "agent/doctor/judgements.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstdio>

#include "agent/board/access_advice.hpp"
#include "core/base/far_timers.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace judgements_detail {

using Level = Finding::Level;

// For warnings. The smallest example job needs 12 MB on an agent.
constexpr std::uint64_t kLittleMemory = 64'000'000, kLittleSpace = 1'000'000;
// 1 January 2026. An earlier date means that the clock is wrong.
constexpr std::int64_t kProgramWritten = 1'767'225'600;

/// The value of a line "KEY=VALUE"; "" if there is none.
std::string value_of(std::string_view shown, std::string_view key) {
  while (!shown.empty()) {
    const std::string_view line = shown.substr(0, shown.find('\n'));
    if (line.starts_with(key) && line.substr(key.size()).starts_with('='))
      return std::string(line.substr(key.size() + 1));
    shown.remove_prefix(std::min(shown.size(), line.size() + 1));
  }
  return "";
}

/// The value of a line "KEY=NUMBER"; 0 if there is none, or if it is a word such as "infinity".
std::uint64_t number_of(std::string_view shown, std::string_view key) {
  return from_text<std::uint64_t>(value_of(shown, key)).value_or(0);
}

/// The lower one of the service's limits of memory, in bytes.
std::optional<std::uint64_t> limit_of_service(std::string_view shown) {
  std::optional<std::uint64_t> lowest;
  for (const char* key : {"MemoryMax", "MemoryHigh"}) {
    const std::uint64_t bytes = number_of(shown, key);
    if (bytes > 0) lowest = std::min(bytes, lowest.value_or(bytes));
  }
  return lowest;
}

Finding judge_handshake(const AddressCheck& seen, Handshake handshake) {
  const std::string at = seen.address + " (" + seen.reached->host + ") ";
  switch (handshake) {
    case Handshake::Opened:
      return {"coordinator", Level::Ok,
              at + (seen.encrypted ? "is authenticated and accepts this board's key"
                                   : "responds (not encrypted)")};
    case Handshake::KeyDenied:
      return {"coordinator", Level::Problem, at + "rejects this board's key",
              "the key was revoked, or the coordinator uses a different fleet file; join again "
              "with a new token",
              ExitCode::Refused};
    case Handshake::NoCommonGround:
      return {"coordinator", Level::Problem,
              at + (seen.encrypted ? "has a key that does not match server_key"
                                   : "closes the connection: it requires keys"),
              seen.encrypted ? "this is a different coordinator, or its keys have changed; join "
                               "again with a new token"
                             : "join its fleet: signet-agent join TOKEN",
              ExitCode::Network};
    case Handshake::NoAnswer: break;
  }
  return {"coordinator", Level::Problem, at + "accepts the connection, but does not answer",
          "another program may be using this port, or the coordinator may be stuck; check the port "
          "number",
          ExitCode::Network};
}

constexpr const char* kReadJournal =
    "find the cause with `sudo journalctl -u signet-agent`, fix it, then run `sudo systemctl "
    "restart signet-agent`";

/// How the service's last process has ended, such as "exit code 3" or "signal 9".
std::string ending_of(std::string_view shown) {
  const std::uint64_t how = number_of(shown, "ExecMainCode");
  const bool by_signal = how == CLD_KILLED || how == CLD_DUMPED;
  return (by_signal ? "signal " : "exit code ") + value_of(shown, "ExecMainStatus");
}

/// Raspberry Pi OS installs and runs the programs of both ARM architectures, but the unit's
/// SystemCallArchitectures kills those of the other one.
bool is_foreign(const ServiceHost& host) {
  constexpr auto kWithPackages = std::to_array<std::string_view>({"amd64", "arm64", "armhf"});
  return std::ranges::count(kWithPackages, host.system_architecture) > 0 &&
         !host.program_architecture.empty() &&
         host.program_architecture != host.system_architecture;
}

/// The unit restarts without a limit, so a crash loop is never "failed". It alternates between
/// systemd's pause and the agent's own, which is a part of the start.
Finding judge_starting_service(std::string_view shown) {
  const std::uint64_t restarts = number_of(shown, "NRestarts");
  if (restarts == 0)
    return {"service", Level::Warning, "is still starting",
            "run doctor again; if this stays so, read `sudo journalctl -u signet-agent`"};
  const bool has_process = !value_of(shown, "SubState").starts_with("auto-restart");
  return {"service", Level::Problem,
          "does not stay up: " + counted(restarts, "restart") +
              (has_process ? "" : "; it has last ended with " + ending_of(shown)),
          kReadJournal, ExitCode::Other};
}

/// True for a service that may be between two crashes.
bool has_just_restarted_again(std::string_view shown, Instant now) {
  constexpr Duration kLasting = std::chrono::minutes(1);
  const std::chrono::microseconds active_since(number_of(shown, "ActiveEnterTimestampMonotonic"));
  return number_of(shown, "NRestarts") > 1 && now - Instant(active_since) < kLasting;
}

Finding judge_active_service(std::string_view shown, Instant now) {
  if (has_just_restarted_again(shown, now))
    return {"service", Level::Warning,
            "has been up for less than a minute, after " +
                counted(number_of(shown, "NRestarts"), "restart"),
            "`sudo journalctl -u signet-agent` shows why it has ended"};
  if (value_of(shown, "UnitFileState") != "enabled")
    return {"service", Level::Warning, "is running, but does not start at boot",
            "sudo systemctl enable signet-agent"};
  return {"service", Level::Ok, "is running and starts at boot"};
}

}  // namespace judgements_detail

bool is_below_home(const std::string& path) {
  for (const char* folder : {"home", "root", "run/user"})
    if (path.starts_with(std::string("/") + folder + "/")) return true;
  return false;
}

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::array<const char*, 5> units{"B", "kB", "MB", "GB", "TB"};
  auto size = static_cast<double>(bytes);
  std::size_t unit = 0;
  for (; size >= 999.5 && unit + 1 < units.size(); ++unit) size /= 1000;
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), unit > 0 && size < 9.95 ? "%.1f %s" : "%.0f %s", size,
                units.at(unit));
  return text.data();
}

Finding judge_memory(Result<std::uint64_t> available, const MemoryCgroup& cgroup,
                     std::string_view shown) {
  using judgements_detail::Level;
  if (!available) return {"memory", Level::Warning, available.error().message};
  const auto of_service = judgements_detail::limit_of_service(shown);
  const auto limit = of_service && !cgroup.disabled ? of_service : cgroup.limit;
  const bool limited = limit && *limit <= *available;
  if (limited) available = *limit;
  const std::string millions =
      std::to_string(*available / kBytesPerParameter / 1'000'000) + " million parameters";
  const std::string text =
      bytes_text(*available) + " available" + (limited ? " in the cgroup" : "") + ": enough for " +
      millions + " (" + std::to_string(kBytesPerParameter) + " bytes each), not counting the data" +
      (cgroup.disabled
           ? "; the memory cgroup is disabled, so limits such as MemoryMax have no effect"
           : "");
  if (cgroup.disabled && of_service)
    return {"memory", Level::Warning, text,
            "add cgroup_enable=memory to the kernel's command line (on a Raspberry Pi, in "
            "/boot/firmware/cmdline.txt), and reboot"};
  if (*available >= judgements_detail::kLittleMemory) return {"memory", Level::Ok, text};
  return {"memory", Level::Warning, text,
          limited ? "raise the limit" : "stop other programs, or use a board with more memory"};
}

Finding judge_disk(const std::string& folder, const Result<std::uint64_t>& left,
                   const Status& writable) {
  using judgements_detail::Level;
  const std::string harmless = "; the agent can still vote, but cannot save its model";
  if (!left)
    return {"disk", Level::Warning, left.error().message,
            "reinstall the package, which creates this folder"};
  if (!writable)
    return {"disk", Level::Warning, folder + " cannot be written to" + harmless,
            "if the disk is mounted read-only, it may be failing: check dmesg"};
  const std::string text = folder + ": " + bytes_text(*left) + " left";
  if (*left >= judgements_detail::kLittleSpace) return {"disk", Level::Ok, text};
  return {"disk", Level::Warning, text + harmless, "free some disk space"};
}

Finding judge_clock(std::int64_t now, bool data_have_age) {
  const bool wrong = now < judgements_detail::kProgramWritten;
  if (data_have_age && wrong)
    return {"clock", Finding::Level::Warning,
            "is years behind, so data.keep will not drop old data",
            "enable network time: timedatectl set-ntp true"};
  if (data_have_age) return {"clock", Finding::Level::Ok, "is accurate enough for data.keep"};
  return {"clock", Finding::Level::Ok,
          std::string(wrong ? "is years off, which is harmless" : "does not need to be accurate") +
              ": encryption and timeouts do not depend on the date or time"};
}

Finding judge_address(const AddressCheck& seen) {
  using judgements_detail::Level;
  const auto at_address = [&](Finding finding) {
    finding.text = seen.address + ": " + finding.text;
    return finding;
  };
  if (!seen.reached)
    return at_address(problem_of("coordinator", seen.reached.error(), ExitCode::Network));
  if (!seen.handshake)
    return {"coordinator", Level::Unseen,
            seen.address + " (" + seen.reached->host +
                ") accepts connections; its identity was not checked, because this user cannot "
                "read the board's key"};
  if (!*seen.handshake)
    return problem_of("coordinator", seen.handshake->error(), ExitCode::Network);
  return judgements_detail::judge_handshake(seen, **seen.handshake);
}

void settle_addresses(Findings& results) {
  using judgements_detail::Level;
  const bool one_answers = std::ranges::find(results, Level::Ok, &Finding::level) != results.end();
  if (!one_answers) return;
  for (Finding& result : results)
    if (result.level == Level::Problem) result.level = Level::Warning;
}

Finding judge_distance(const Dialler& dialler) {
  using judgements_detail::Level;
  const auto& last = dialler.last();
  const Duration trip = last && last->round_trip ? last->round_trip->time : Duration();
  const std::string answers =
      std::to_string(std::chrono::ceil<std::chrono::milliseconds>(trip).count()) + " ms";
  std::string why = "the coordinator has not answered this board yet";
  if (dialler.distance() == Distance::Routed)
    why = "the coordinator is outside this board's own network";
  if (dialler.distance() == Distance::Slow)
    why = "the coordinator needs " + answers + " to answer, as through a tunnel";
  if (dialler.distance() == Distance::Near)
    why = "the coordinator is in this board's own network, and answers within " + answers;
  if (!dialler.is_far() && dialler.distance() == Distance::Unmeasured)
    why = "the coordinator's address is on this machine";
  if (!dialler.is_far())
    return {"timers", Level::Ok, "near: " + why + "; it is found within seconds"};
  const auto text = [](Duration time) { return std::to_string(static_cast<int>(seconds(time))); };
  return {"timers", Level::Ok,
          "far: " + why + "; to save bytes, the idle board sends a heartbeat every " +
              text(kFarHeartbeat) + " s, and tries an absent coordinator every " +
              text(kFarPauseMax) + " s"};
}

Finding judge_service(std::string_view shown, const std::string& data_path,
                      const ServiceHost& host) {
  using namespace judgements_detail;
  const std::string state = value_of(shown, "ActiveState");
  if (value_of(shown, "LoadState") != "loaded")
    return {"service", Level::Ok, "is not installed; start the agent with `signet-agent serve`"};
  if (state != "active" && is_foreign(host))
    return {"service", Level::Problem,
            "cannot run: the agent is built for " + host.program_architecture +
                ", but this system is " + host.system_architecture +
                "; `sudo journalctl -u signet-agent` has the service's log",
            "install the package or the archive for " + host.system_architecture, ExitCode::Other};
  if (value_of(shown, "ProtectHome") == "yes" && is_below_home(data_path))
    return {"service", Level::Problem, "cannot see " + data_path, allow_command(data_path),
            ExitCode::Data};
  if (state == "active") return judge_active_service(shown, host.now);
  if (state == "activating") return judge_starting_service(shown);
  if (state == "failed")
    return {"service", Level::Warning, "has failed with " + ending_of(shown), kReadJournal};
  return {"service", Level::Warning, "is " + state + ", and " + value_of(shown, "UnitFileState"),
          "start it: sudo systemctl enable --now signet-agent"};
}

}  // namespace signet
