#include "agent/doctor/doctor.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <sstream>
#include <utility>

#include "agent/board/access_advice.hpp"
#include "agent/board/saved_route.hpp"
#include "agent/config/config_paths.hpp"
#include "agent/doctor/judgements.hpp"
#include "agent/doctor/last_refusal.hpp"
#include "agent/doctor/look_at_budget.hpp"
#include "agent/doctor/look_at_intervals.hpp"
#include "agent/doctor/look_at_periods.hpp"
#include "agent/doctor/look_at_storage.hpp"
#include "agent/finder/finder.hpp"
#include "agent/label/log_settings.hpp"
#include "core/base/error.hpp"
#include "core/input/reading.hpp"
#include "core/input/sources.hpp"
#include "core/kernels/tables.hpp"
#include "core/platform/board.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/dialler.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/process/environment.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

using Level = Finding::Level;

constexpr Duration kProgramTimeout = std::chrono::seconds(5);

/// Debian's name of the systems that this program is built for. ARMv6 counts as armhf.
#if defined(__aarch64__)
constexpr const char* kProgramArchitecture = "arm64";
#elif defined(__arm__)
constexpr const char* kProgramArchitecture = "armhf";
#elif defined(__x86_64__)
constexpr const char* kProgramArchitecture = "amd64";
#else
constexpr const char* kProgramArchitecture = "";
#endif

/// Data that several checks need.
struct CheckContext {
  AgentConfig config;
  bool configured = false;
  std::optional<AgentTransport::Encryption> encryption = {};
  bool key_seen = true;  ///< the key was readable, or there is none
  bool limited = false;  ///< some checks need root or the service's user
  std::vector<BoardLog> logs = {};
};

/// The error of a configuration file has a line for each wrong key, with its remedy.
void add_wrong_keys(Findings& findings, const Error& error) {
  std::istringstream lines(error.message);
  for (std::string line; std::getline(lines, line);)
    findings.push_back({"configuration", Level::Problem, line, "", ExitCode::Configuration});
}

void look_at_configuration(const std::string& file, CheckContext& context, Findings& findings) {
  const auto text = read_file(file);
  if (!text) {
    Finding finding = problem_of("configuration", text.error(), ExitCode::Configuration);
    if (text.error().kind == ErrorKind::Missing)
      finding.advice =
          "run `sudo signet-agent join TOKEN` to join a fleet, or choose another file with "
          "--config";
    findings.push_back(finding);
    return;
  }
  const auto config = parse_agent_config(to_text(*text), file);
  if (!config) return add_wrong_keys(findings, config.error());
  context.config = with_paths_of(*config, file, is_visible);
  context.configured = true;
  AgentOptions as_check;
  as_check.config_file = file;
  as_check.check = true;
  if (const auto valid = merge_agent_config(context.config, as_check); !valid)
    return findings.push_back(
        problem_of("configuration", with_place({file}, valid.error()), ExitCode::Configuration));
  findings.push_back({"configuration", Level::Ok, file});
  if (!config->has_data() && config->trainer_socket.empty())
    findings.push_back({"data", Level::Warning, "none; this board can only train with a trainer",
                        "ignore this warning if it has one (docs/trainer.md); otherwise set path "
                        "in [data] of the configuration file"});
}

Finding look_at_keys(CheckContext& context) {
  const AgentConfig& config = context.config;
  if (config.encryption == config::EncryptionMode::Off)
    return {
        "keys", Level::Warning,
        "encryption is off: anyone on the network can read the traffic and take part in training",
        "set encryption = \"auto\", and join with a token"};
  if (config.key_file.empty())
    return {"keys", Level::Ok, "none; the agent can only connect to a coordinator on this machine"};
  context.key_seen = !is_private_to_another(config.key_file);
  if (!context.key_seen)
    return {"keys", Level::Unseen, config.key_file + " is private to another user, as expected"};
  auto keys = read_key_file(config.key_file);
  if (!keys) return problem_of("keys", keys.error(), ExitCode::Configuration);
  Finding finding{"keys", Level::Ok,
                  config.key_file + " is private to its owner; public key " + keys->public_key};
  context.encryption = AgentTransport::Encryption{std::move(*keys), config.server_key};
  return finding;
}

Finding look_at_kernels() {
  const char* forced = std::getenv("SIGNET_KERNELS");
  std::string wrong;
  for (const Kernels& table : all_kernels()) {
    const bool asked_for = forced == nullptr || *forced == '\0' || table.name == forced;
    if (!asked_for || !table.available()) continue;
    if (!kernels::answers_rightly(table)) {
      wrong += " " + std::string(table.name);
      continue;
    }
    const std::string text = std::string(table.name) + "; self-test passed";
    if (wrong.empty()) return {"kernels", Level::Ok, text};
    return {
        "kernels", Level::Warning,
        "self-test failed for" + wrong + ", but passed for " + std::string(table.name),
        "the processor or the memory may be failing; test the hardware before you use this board"};
  }
  return {"kernels", Level::Problem,
          wrong.empty() ? "SIGNET_KERNELS names no kernels that this machine supports"
                        : "self-test failed for" + wrong,
          wrong.empty() ? "unset SIGNET_KERNELS" : "the processor or its memory is failing",
          ExitCode::Other};
}

Finding look_at_own_data(const CheckContext& context, const std::string& path) {
  bool denied = false;
  const auto watched = [&denied](const auto& read) {
    return [&denied, read](const std::string& file) {
      auto got = read(file);
      denied = denied || (!got && got.error().kind == ErrorKind::Denied);
      return got;
    };
  };
  const DataFiles machine = machine_files();
  DataFiles files = context.config.own_files(
      {watched(machine.read), watched(machine.list), watched(machine.open)});
  const auto log = std::ranges::find(context.logs, path, &BoardLog::path);
  const bool has_job = log != context.logs.end() && log->use() == PeriodUse::Labels;
  const DataSpec of_job = log != context.logs.end() ? spec_of_jobs(*log) : DataSpec();
  files.encoding = log_encoding(of_job, files);
  Finding finding =
      look_at_data(path, files, context.config.keep.any(),
                   context.config.privacy.epsilon_max.has_value(), has_job ? &of_job : nullptr);
  if (!denied && finding.level == Level::Problem && !exists(path) &&
      !stands_for_files(path, list_folder))
    finding.text = path + " does not exist";
  if (denied && context.limited)
    return {"data", Level::Unseen, path + " is not readable by this user"};
  if (const Status reachable = check_reachable(path); !reachable)
    return {"data", Level::Problem, reachable.error().message, access_advice(path), ExitCode::Data};
  return finding;
}

void look_at_all_data(const CheckContext& context, Findings& findings) {
  const AgentConfig& config = context.config;
  if (!config.data_path.empty()) findings.push_back(look_at_own_data(context, config.data_path));
  for (const auto& [job, path] : config.job_paths)
    findings.emplace_back(look_at_own_data(context, path)).text.insert(0, "job " + job + ": ");
}

Finding look_at_disk(const CheckContext& context) {
  const auto writable =
      context.limited ? Status() : check_writable(std::string(kServiceFolder) + "/x");
  return judge_disk(kServiceFolder, space_left(kServiceFolder), writable);
}

AddressCheck check_address(const std::string& address, const CheckContext& context,
                           Duration patience) {
  const auto at = parse_endpoint(address);
  if (!at) return {address, at.error()};
  AddressCheck seen{address, reach(*at, std::min(patience, kConnectMax))};
  if (!seen.reached || !context.key_seen) return seen;
  seen.encrypted = context.encryption.has_value();
  seen.handshake = try_handshake(*seen.reached, context.encryption, patience, &seen.round_trip);
  return seen;
}

void check_addresses(const CheckContext& context, Duration patience,
                     const std::string& state_folder, Findings& findings) {
  Findings results;
  std::vector<Endpoint> addresses;
  std::optional<LastRoute> last = SavedRoute(context.config.key_file, state_folder).read(), reached;
  for (const auto address : config::split_addresses(context.config.coordinator)) {
    std::vector<std::string> behind{std::string(address)};
    if (address == kMdns) {
      const auto found = find_coordinator(context.config.server_key);
      if (!found) results.push_back(problem_of("coordinator", found.error(), ExitCode::Network));
      behind = found ? *found : std::vector<std::string>();
    }
    for (const std::string& one : behind) {
      const AddressCheck seen = check_address(one, context, patience);
      results.push_back(judge_address(seen));
      const auto at = parse_endpoint(one);
      if (at) addresses.push_back(*at);
      if (at && seen.reached && (!reached || (seen.round_trip && !reached->round_trip)))
        reached = {{*at}, seen.reached->host, seen.round_trip};
    }
  }
  settle_addresses(results);
  // The agent's own measurement counts, because that sets its timers.
  if (!last || std::ranges::count(addresses, last->route.to) == 0 || (reached && !last->round_trip))
    last = reached;
  results.push_back(judge_distance(Dialler(addresses, last, own_networks(), steady_now())));
  findings.insert(findings.end(), results.begin(), results.end());
}

/// The properties of the agent's service; "" without systemd.
Result<std::string> show_service() {
  if (!exists("/run/systemd/system")) return std::string();
  const std::string properties =
      "LoadState,ActiveState,SubState,UnitFileState,ExecMainCode,ExecMainStatus,NRestarts,"
      "ActiveEnterTimestampMonotonic,ProtectHome,MemoryMax,MemoryHigh";
  return output_of_program({"systemctl", "show", "-p", properties, "signet-agent.service"},
                           kProgramTimeout);
}

/// "" on a system without dpkg. `uname` would name the kernel's, which has 64 bits on many 32-bit
/// systems.
std::string system_architecture() {
  const auto printed = output_of_program({"dpkg", "--print-architecture"}, kProgramTimeout);
  return printed ? printed->substr(0, printed->find('\n')) : "";
}

Finding look_at_service(const AgentConfig& config, const Result<std::string>& shown) {
  if (!shown) return {"service", Level::Warning, shown.error().message};
  if (shown->empty())
    return {"service", Level::Ok,
            "this system has no systemd; start the agent with `signet-agent serve`"};
  const ServiceHost host{kProgramArchitecture, system_architecture(), steady_now()};
  const auto in_home = std::ranges::find_if(
      config.job_paths, [](const auto& of_job) { return is_below_home(of_job.second); });
  return judge_service(
      *shown, in_home == config.job_paths.end() ? config.data_path : in_home->second, host);
}

std::int64_t seconds_since_1970() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

Findings examine(const DoctorOptions& options, const std::string& state_folder, bool limited) {
  Findings findings;
  CheckContext context;
  context.limited = limited;
  look_at_configuration(options.config_file, context, findings);
  if (context.configured) {
    if (!limited) context.config = with_saved_settings(std::move(context.config), state_folder);
    // First, so that an unusable key is not mistaken for a refusal by the coordinator.
    const Finding keys = look_at_keys(context);
    findings.push_back(keys);
    for (Finding& finding : look_at_storage(context.config, state_folder))
      findings.push_back(std::move(finding));
    if (!limited) context.logs = board_logs(context.config, state_folder);
    look_at_all_data(context, findings);
    if (!limited) look_at_intervals(context.config, state_folder, findings);
    look_at_periods(context.config, context.logs, findings);
    if (auto budget = look_at_budget(context.config.privacy, state_folder, limited))
      findings.push_back(*std::move(budget));
    if (keys.level != Level::Problem)
      check_addresses(
          context,
          std::chrono::duration_cast<Duration>(std::chrono::duration<double>(options.timeout_s)),
          state_folder, findings);
  }
  for (const char* folder : {kRuntimeFolder, ""})
    if (auto refusal = LastRefusal(options.config_file, folder).finding())
      findings.push_back(*std::move(refusal));
  const auto shown = show_service();
  findings.push_back(judge_memory(memory_available(), memory_cgroup(), shown ? *shown : ""));
  if (exists(kServiceFolder)) findings.push_back(look_at_disk(context));
  findings.push_back(look_at_kernels());
  findings.push_back(judge_clock(seconds_since_1970(), context.config.keep.age > Duration::zero()));
  findings.push_back(look_at_service(context.config, shown));
  return findings;
}

}  // namespace

ExitCode run_doctor(const DoctorOptions& options) {
  const bool of_service =
      options.config_file == DoctorOptions{}.config_file && user_exists(kServiceUser);
  const bool limited = of_service && !is_root();
  if (of_service && !limited) {
    if (auto done = become_user(kServiceUser); !done) {
      log_error_lines(done.error().message);
      return ExitCode::Other;
    }
  }
  const NoCoreDumps no_core_dumps;
  const Findings findings =
      examine(options, of_service ? kServiceFolder : service_state_folder(), limited);
  if (!print_out(options.json ? to_json(findings) : to_text(findings))) return ExitCode::Other;
  return exit_code_of(findings);
}

}  // namespace signet
