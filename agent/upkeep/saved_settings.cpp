#include "agent/upkeep/saved_settings.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "core/config/board_settings.hpp"
#include "core/platform/board.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace {

template <typename T>
SettingOutcome set_if_unset(T& field, T value) {
  if (field != T() && field != value) return SettingOutcome::Overruled;
  field = std::move(value);
  return SettingOutcome::Applied;
}

/// Symbolic links are followed. A pattern must be the last part of the path, where it cannot lead
/// through one.
bool lies_inside(const std::filesystem::path& path, const std::filesystem::path& folder) {
  std::error_code failed, failed_too;
  const auto outer = std::filesystem::canonical(folder, failed);
  const auto inner = std::filesystem::weakly_canonical(path, failed_too);
  if (failed || failed_too || !std::filesystem::is_directory(outer, failed)) return false;
  const std::filesystem::path way = inner.lexically_relative(outer);
  return !way.empty() && *way.begin() != ".." && std::ranges::count(path, "..") == 0 &&
         way.parent_path().string().find_first_of("*?[") == std::string::npos;
}

SettingOutcome set_job_path(const std::string& job, const std::string& value, AgentConfig& config) {
  if (config.job_paths.contains(job)) return SettingOutcome::Overruled;
  if (config.keep.deletes) return SettingOutcome::DeletesData;
  const std::filesystem::path path = std::filesystem::path(config.data_path) / value;
  if (!lies_inside(path, config.data_path)) return SettingOutcome::OutsideData;
  config.job_paths[job] = path;
  return SettingOutcome::Applied;
}

/// The board's own addresses stay, so that a wrong one cannot cut it off.
SettingOutcome add_address(const std::string& address, AgentConfig& config) {
  if (config.server_key.empty() || config.encryption == config::EncryptionMode::Off)
    return SettingOutcome::Refused;
  if (std::ranges::count(config::split_addresses(config.coordinator), address) == 0)
    config.coordinator += "," + address;
  return SettingOutcome::Applied;
}

SettingOutcome apply_setting(const Setting& setting, AgentConfig& config) {
  using Kind = config::BoardSetting::Kind;
  const auto parsed = config::parse_board_setting(setting.key, setting.value);
  if (!parsed || setting.value.empty()) return SettingOutcome::Refused;
  switch (parsed->kind) {
    case Kind::Encoding: return set_if_unset(config.encoding, setting.value);
    case Kind::Rename: return set_if_unset(config.renamed[parsed->name], setting.value);
    case Kind::JobPath: return set_job_path(parsed->name, setting.value, config);
    case Kind::Batch: return set_if_unset(config.batch, parsed->number);
    case Kind::Address: return add_address(setting.value, config);
    case Kind::Threads: break;
  }
  // Too many threads could keep the agent from starting.
  if (parsed->number > processors_count()) return SettingOutcome::TooManyThreads;
  return set_if_unset(config.threads, parsed->number);
}

}  // namespace

std::vector<Setting> read_settings(const std::string& path) {
  const auto bytes = read_file(path);
  auto message = bytes ? decode_upkeep_message(*bytes) : bytes.error();
  if (auto* saved = message ? std::get_if<SettingChanges>(&*message) : nullptr)
    return std::move(saved->settings);
  if (message || message.error().kind != ErrorKind::Missing)
    log_warning("{} cannot be read, so the settings of `signet set` are not used", path);
  return {};
}

Status save_settings(const std::string& path, std::vector<Setting> settings) {
  remove_unfinished_writes(path);
  if (settings.empty()) return remove_file(path);
  for (Setting& one : settings) one.outcome = SettingOutcome::Waiting;
  return write_file_atomically(path, encode_upkeep_message(SettingChanges{std::move(settings)}));
}

std::vector<Setting> changed_settings(std::vector<Setting> settings,
                                      std::span<const Setting> changes) {
  for (const Setting& change : changes)
    std::erase_if(settings, [&change](const Setting& one) {
      return one.key == change.key && one.value != change.value;
    });
  for (const Setting& change : changes)
    if (!change.value.empty() && settings.size() < kSettingsMax &&
        std::ranges::count(settings, change.key, &Setting::key) == 0)
      settings.push_back({change.key, change.value});
  std::ranges::sort(settings, {}, &Setting::key);
  return settings;
}

std::vector<Setting> apply_settings(std::vector<Setting> settings, AgentConfig& config) {
  for (Setting& one : settings) one.outcome = apply_setting(one, config);
  return settings;
}

}  // namespace signet
