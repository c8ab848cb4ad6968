#include "agent/join/join.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

#include "agent/board/enrolled_name.hpp"
#include "agent/config/config_paths.hpp"
#include "agent/doctor/doctor.hpp"
#include "agent/doctor/look_at_storage.hpp"
#include "agent/join/config_edit.hpp"
#include "agent/join/enrol.hpp"
#include "agent/join/joined_config.hpp"
#include "agent/join/token_file.hpp"
#include "core/base/error.hpp"
#include "core/base/far_timers.hpp"
#include "core/input/sources.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr const char* kService = "signet-agent.service";
constexpr const char* kServiceData = "/var/lib/signet-agent/data";
constexpr const char* kAdviceForCopy =
    "If this board's SD card was copied from another board, give this board its own key: create a "
    "token for another name with `signet token --name NAME`, then run `signet-agent join` with "
    "that token";

ExitCode join_failed(ExitCode code, const Error& error) {
  log_error_lines(error.message);
  return code;
}

ExitCode code_of(const Error& not_enrolled) {
  switch (not_enrolled.kind) {
    case ErrorKind::Denied:
    case ErrorKind::Missing: return ExitCode::Refused;
    case ErrorKind::Malformed: return ExitCode::Usage;
    default: return ExitCode::Network;
  }
}

Result<JoinToken> read_token(std::string& text) {
  if (text == "-") {
    std::array<char, kTokenTextMax> typed{};
    text.assign(typed.data(), std::fread(typed.data(), 1, typed.size(), stdin));
    std::ranges::fill(typed, '\0');
  }
  auto token = parse_token(text);
  wipe(text);
  return token;
}

Result<AgentConfig> config_before(const std::string& file) {
  if (!exists(file)) return AgentConfig{};
  const auto text = read_file(file);
  if (!text) return text.error();
  return parse_agent_config(to_text(*text), file);
}

/// The service has its own user, who must be able to read the key.
Result<KeyPair> key_pair_at(const std::string& path) {
  if (exists(path)) return read_key_file(path);
  const bool for_service = is_root() && user_exists(kServiceUser);
  return create_key_file(path, for_service ? kServiceUser : "");
}

Status start_service() {
  for (const char* action : {"enable", "restart"}) {
    const auto code = run_program({"systemctl", action, kService});
    if (!code) return code.error();
    if (*code != 0)
      return Error{ErrorKind::Unavailable, std::string("systemctl ") + action + " " + kService +
                                               " failed; see its message above"};
  }
  return {};
}

/// Errors of the service do not affect the enrolment.
ExitCode start_if_wanted(const JoinOptions& options, const AgentConfig& config) {
  std::string by_hand = "signet-agent serve --config " + options.config_file;
  if (!config.has_data() && config.trainer_socket.empty()) {
    log_warning(
        "no training data are configured, so this board can only train with a program of your own "
        "(docs/trainer.md); for other jobs, set data.path in {}, then restart the agent",
        options.config_file);
    by_hand += " --trainer COMMAND";
  }
  // The service only reads its default configuration file.
  const bool of_service = options.config_file == JoinOptions{}.config_file;
  if (!options.start || !of_service || !is_root() || !exists("/run/systemd/system")) {
    log_info("start the agent: {}", by_hand);
    return ExitCode::Done;
  }
  if (auto started = start_service(); !started)
    return join_failed(ExitCode::Other, started.error());
  log_info("{} is running, and starts at boot", kService);
  return ExitCode::Done;
}

/// The code of a refusal that may not last. signet-join.service tries again after Network, but not
/// after Refused.
ExitCode refused_for_now(const JoinOptions& options) {
  return options.boot_folders.empty() ? ExitCode::Refused : ExitCode::Network;
}

/// Not an error, because a logger may create the data later.
void warn_if_missing(const std::string& data_path, const std::string& config_file) {
  if (const Status reachable = check_reachable(data_path); !reachable)
    return log_warning("{}", reachable.error().message);
  if (exists(data_path) || stands_for_files(data_path, list_folder)) return;
  log_warning("{} does not exist; put the data there, or correct data.path in {}", data_path,
              config_file);
}

/// A new key pair waits in this file until the board has joined with it.
std::string next_key_path(const std::string& key_file) {
  return link_target(key_file) + ".new";
}

bool needs_next_key(const AgentConfig& config, const JoinOptions& options, const JoinToken& token,
                    const std::string& key_file) {
  if (!exists(key_file)) return false;
  if (exists(next_key_path(key_file))) return true;  // an earlier attempt was interrupted
  if (const auto keys = read_key_file(key_file); !keys)
    return keys.error().kind == ErrorKind::Malformed || keys.error().kind == ErrorKind::Corrupt;
  const bool has_other_name = options.name && options.name != EnrolledName(key_file, "").read();
  return !config.server_key.empty() && (config.server_key != token.server_key || has_other_name);
}

/// The result of a request for enrolment.
struct Attempt {
  ExitCode code = ExitCode::Done;
  Error error = {};
  std::string name = {}, public_key = {};
  bool is_refused = false;  ///< the key is not enrolled, and will not be
  bool other_key_may_do = false;
};

/// A board that joins at boot keeps waiting, because each new start would begin with short pauses.
Duration timeout_of(const JoinOptions& options) {
  if (options.timeout_s > 0)
    return std::chrono::duration_cast<Duration>(std::chrono::duration<double>(options.timeout_s));
  if (options.boot_folders.empty()) return 2 * kAttemptMax;
  return std::chrono::days(30);
}

Attempt try_key(const std::string& path, const AgentConfig& config, const JoinOptions& options,
                const JoinToken& token) {
  const auto keys = key_pair_at(path);
  if (!keys) return {ExitCode::Configuration, keys.error()};
  const auto answer = enrol(token, *keys, wanted_name(config, options), timeout_of(options));
  // Another machine may have the coordinator's address in the board's present network.
  if (!answer && answer.error().kind == ErrorKind::Denied)
    return {refused_for_now(options), answer.error()};
  if (!answer) return {code_of(answer.error()), answer.error()};
  const EnrolVerdict verdict = answer->verdict;
  if (verdict == EnrolVerdict::Enrolled)
    return {.name = answer->name, .public_key = keys->public_key};
  const bool lasts = verdict != EnrolVerdict::TryLater;
  return {.code = lasts ? ExitCode::Refused : refused_for_now(options),
          .error = {ErrorKind::Denied, "the coordinator answers: " + answer->text},
          .is_refused = lasts,
          .other_key_may_do = verdict == EnrolVerdict::Revoked || verdict == EnrolVerdict::BadName};
}

Status save_config(const std::string& file, const AgentConfig& config) {
  if (!exists(file)) return write_public_file(file, view_bytes(agent_config_text(config)));
  const auto before = read_file(file);
  const auto text = before ? joined_config_text(to_text(*before), file, config) : before.error();
  return text ? write_public_file(file, view_bytes(*text)) : text.error();
}

/// Enrols the board, and saves the new `config`. After a refusal, its files are as before.
ExitCode enrol_and_configure(JoinOptions options, const JoinToken& token, AgentConfig& config) {
  const std::string file = options.config_file;
  if (auto writable = check_writable(file); !writable)
    return join_failed(ExitCode::Configuration, with_prefix("--config: ", writable.error()));
  const AgentConfig before = config;
  const bool again = !before.server_key.empty() && !before.key_file.empty();
  const std::string key_file = key_path_of(file);
  const std::string next_key = next_key_path(key_file);
  const bool had_key = exists(key_file);
  bool replaces_key = needs_next_key(before, options, token, key_file);
  Attempt attempt = try_key(replaces_key ? next_key : key_file, before, options, token);
  if (had_key && attempt.other_key_may_do && !std::exchange(replaces_key, true))
    attempt = try_key(next_key, before, options, token);
  if (attempt.is_refused || !replaces_key)
    if (auto removed = exists(next_key) ? remove_file(next_key) : Status(); !removed)
      log_warning("{}", removed.error().message);
  if (attempt.code != ExitCode::Done) return join_failed(attempt.code, attempt.error);

  const std::string here = std::filesystem::current_path().string();
  if (options.data_path) {
    warn_if_missing(*options.data_path, file);
    options.data_path = path_from(file, *options.data_path, here);
  }
  std::error_code missing;
  const bool names_key =
      again && std::filesystem::equivalent(with_paths_of(before, file, is_visible).key_file,
                                           key_file, missing);
  config = joined_config(before, options, token,
                         names_key ? before.key_file : path_from(file, key_file, here));
  if (again && before.name == attempt.name) config.name = before.name;
  Status saved = EnrolledName(key_file, "").save(attempt.name, attempt.public_key);
  if (saved) saved = save_config(file, config);
  if (saved && replaces_key) saved = rename_file(next_key, link_target(key_file));
  if (!saved) return join_failed(ExitCode::Configuration, saved.error());
  log_info("this board has joined the fleet as {}; its key is in {}, its configuration in {}",
           attempt.name, key_file, file);
  if (again && had_key && !replaces_key) log_info("this board keeps its key. {}", kAdviceForCopy);
  warn_about_storage(with_paths_of(config, file, is_visible),
                     file == JoinOptions{}.config_file ? kServiceFolder : "",
                     !had_key || replaces_key);
  return ExitCode::Done;
}

ExitCode join_with_token(JoinOptions& options) {
  const auto token = read_token(options.token);
  if (!token) return join_failed(ExitCode::Usage, token.error());
  auto config = config_before(options.config_file);
  if (!config) return join_failed(ExitCode::Configuration, config.error());
  const ExitCode code = enrol_and_configure(options, *token, *config);
  return code == ExitCode::Done ? start_if_wanted(options, *config) : code;
}

/// The file is deleted last, so that the next boot completes what a power cut has interrupted.
ExitCode join_with_file(JoinOptions& options) {
  const auto file = find_token_file(options.boot_folders);
  if (!file) return join_failed(ExitCode::Usage, file.error());
  auto config = config_before(options.config_file);
  if (!config) return join_failed(ExitCode::Configuration, config.error());
  if (!options.data_path && !config->has_data() && config->trainer_socket.empty())
    options.data_path = kServiceData;
  const auto token = read_token_file(*file);
  // The file of a board that has joined may have been overwritten already.
  if (!config->server_key.empty() && (!token || token->server_key == config->server_key)) {
    log_warning("this board has joined already, and keeps its key. {}", kAdviceForCopy);
  } else if (!token) {
    return join_failed(ExitCode::Usage, token.error());
  } else if (!config->server_key.empty()) {
    return join_failed(
        ExitCode::Configuration,
        error_in({options.config_file}, ErrorKind::Denied, "this board has joined a fleet already",
                 "to move the board to another fleet, run `signet-agent join TOKEN` on the board"));
  } else if (const auto code = enrol_and_configure(options, *token, *config);
             code != ExitCode::Done) {
    return code;
  }
  if (const auto code = start_if_wanted(options, *config); code != ExitCode::Done) return code;
  if (auto erased = erase_token_file(*file); !erased)
    return join_failed(
        ExitCode::Configuration,
        {erased.error().kind, erased.error().message +
                                  "\nthe board has joined, but the token is still in " + *file +
                                  "; delete that file"});
  log_info("{} was deleted", *file);
  return ExitCode::Done;
}

}  // namespace

ExitCode run_join(JoinOptions options) {
  const NoCoreDumps no_core_dumps;
  return options.boot_folders.empty() ? join_with_token(options) : join_with_file(options);
}

}  // namespace signet
