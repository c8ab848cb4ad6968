#include "agent/join/join.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "agent/join/enrol.hpp"
#include "agent/join/enrolled_name.hpp"
#include "agent/join/joined_config.hpp"
#include "agent/join/token_file.hpp"
#include "core/base/error.hpp"
#include "core/input/sources.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr const char* kService = "signet-agent.service";
constexpr const char* kServiceData = "/var/lib/signet-agent/data";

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
  const std::string by_hand = "signet-agent run --config " + options.config_file;
  if (!config.has_data() && config.trainer_socket.empty()) {
    log_warning(
        "set path in [data] of {} to this board's training data, then start the agent: {}. For a "
        "model of your own, add --trainer COMMAND instead",
        options.config_file, by_hand);
    return ExitCode::Done;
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
  if (exists(data_path) || stands_for_files(data_path, list_folder)) return;
  log_warning("{} does not exist; put the data there, or correct path in [data] of {}", data_path,
              config_file);
}

/// Enrols the board, and saves the new `config`.
ExitCode enrol_and_configure(JoinOptions options, const JoinToken& token, AgentConfig& config) {
  if (auto once = check_not_joined(config, options.config_file); !once)
    return join_failed(ExitCode::Configuration, once.error());
  if (auto writable = check_writable(options.config_file); !writable)
    return join_failed(ExitCode::Configuration, with_prefix("--config: ", writable.error()));
  const std::string key_file = key_path_of(options.config_file);
  const auto keys = key_pair_at(key_file);
  if (!keys) return join_failed(ExitCode::Configuration, keys.error());

  const auto timeout =
      std::chrono::duration_cast<Duration>(std::chrono::duration<double>(options.timeout_s));
  const auto answer = enrol(token, *keys, wanted_name(config, options), timeout);
  // Another machine may have the coordinator's address in the board's present network.
  if (!answer && answer.error().kind == ErrorKind::Denied)
    return join_failed(refused_for_now(options), answer.error());
  if (!answer) return join_failed(code_of(answer.error()), answer.error());
  if (answer->verdict != EnrolVerdict::Enrolled)
    return join_failed(
        answer->verdict == EnrolVerdict::TryLater ? refused_for_now(options) : ExitCode::Refused,
        {ErrorKind::Denied, "the coordinator answers: " + answer->text});
  if (auto saved = EnrolledName(key_file, "").save(answer->name, keys->public_key); !saved)
    return join_failed(ExitCode::Configuration, saved.error());
  const std::string here = std::filesystem::current_path().string();
  if (options.data_path) {
    warn_if_missing(*options.data_path, options.config_file);
    options.data_path = path_from(options.config_file, *options.data_path, here);
  }
  config = joined_config(config, options, token, path_from(options.config_file, key_file, here));
  const std::string text = agent_config_text(config);
  if (auto saved = write_public_file(options.config_file, view_bytes(text)); !saved)
    return join_failed(ExitCode::Configuration, saved.error());
  log_info("this board is agent {} of its fleet; its key is in {}, its configuration in {}",
           answer->name, key_file, options.config_file);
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
    log_warning(
        "this board has joined already, and keeps its key. If its card is a copy of another "
        "board's, delete {} and {}, and join again",
        key_path_of(options.config_file), options.config_file);
  } else if (!token) {
    return join_failed(ExitCode::Usage, token.error());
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
