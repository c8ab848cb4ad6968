// The settings of `signet set` on a board. The file NAME.settings lies beside its models, and has
// the bytes of a SettingChanges. Each program applies it to agent.toml when it starts.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "agent/config/config.hpp"
#include "core/wire/upkeep_messages.hpp"

namespace signet {

inline constexpr const char* kSettingsSuffix = ".settings";

/// A damaged file is logged, and has none. The coordinator then sends them again.
std::vector<Setting> read_settings(const std::string& path);
/// Fails like write_file_atomically().
Status save_settings(const std::string& path, std::vector<Setting> settings);

/// `settings` after the changes, sorted by their keys, and kSettingsMax at most.
std::vector<Setting> changed_settings(std::vector<Setting> settings,
                                      std::span<const Setting> changes);

/// Applies those that are allowed, where `config` has the default. Returns all with their outcomes.
std::vector<Setting> apply_settings(std::vector<Setting> settings, AgentConfig& config);

}  // namespace signet
