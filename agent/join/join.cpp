#include "agent/join/join.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "agent/join/enrol.hpp"
#include "agent/join/joined_config.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr const char* kService = "signet-agent.service";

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
  auto config = parse_agent_config(to_text(*text), file);
  if (!config) return config;
  if (auto once = check_not_joined(*config, file); !once) return once.error();
  return config;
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
                                               " failed; see what it said above"};
  }
  return {};
}

/// Errors of the service do not affect the enrolment.
ExitCode start_if_wanted(const JoinOptions& options, const AgentConfig& config) {
  const std::string by_hand = "signet-agent run --config " + options.config_file;
  if (config.data_path.empty()) {
    log_warning(
        "set path in [data] of {} to this board's training data; then start it: {}. For a model of "
        "your own, add --trainer COMMAND instead",
        options.config_file, by_hand);
    return ExitCode::Done;
  }
  // The service only reads its default configuration file.
  const bool of_service = options.config_file == JoinOptions{}.config_file;
  if (!options.start || !of_service || !is_root() || !exists("/run/systemd/system")) {
    log_info("start it: {}", by_hand);
    return ExitCode::Done;
  }
  if (auto started = start_service(); !started)
    return join_failed(ExitCode::Other, started.error());
  log_info("{} runs, and starts with the board", kService);
  return ExitCode::Done;
}

}  // namespace

ExitCode run_join(JoinOptions options) {
  const NoCoreDumps no_core_dumps;
  const auto token = read_token(options.token);
  if (!token) return join_failed(ExitCode::Usage, token.error());
  const auto before = config_before(options.config_file);
  if (!before) return join_failed(ExitCode::Configuration, before.error());
  if (auto writable = check_writable(options.config_file); !writable)
    return join_failed(ExitCode::Configuration, writable.error());
  const std::string key_file = key_path_of(options.config_file);
  const auto keys = key_pair_at(key_file);
  if (!keys) return join_failed(ExitCode::Configuration, keys.error());

  const auto timeout =
      std::chrono::duration_cast<Duration>(std::chrono::duration<double>(options.timeout_s));
  const auto answer = enrol(*token, *keys, wanted_name(*before, options), timeout);
  if (!answer) return join_failed(code_of(answer.error()), answer.error());
  if (answer->verdict != EnrolVerdict::Enrolled)
    return join_failed(ExitCode::Refused,
                       {ErrorKind::Denied, "the coordinator answers: " + answer->text});
  const std::string here = std::filesystem::current_path().string();
  if (options.data_path)
    options.data_path = path_from(options.config_file, *options.data_path, here);
  const AgentConfig config =
      joined_config(*before, options, *token, path_from(options.config_file, key_file, here));
  const std::string text = agent_config_text(config);
  if (auto saved = write_public_file(options.config_file, view_bytes(text)); !saved)
    return join_failed(ExitCode::Configuration, saved.error());
  log_info("this board is agent {} of its fleet; its key is in {}, its configuration in {}",
           answer->name, key_file, options.config_file);
  return start_if_wanted(options, config);
}

}  // namespace signet
