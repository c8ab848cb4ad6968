// Requests about upgrades and settings. The coordinator may have no access to the owner's files, so
// a client sends them first:
//   {"version": 1, "ask": "upgrades"}
//   {"version": 1, "ask": "package", "digest": 1, "offset": 0}, a zero byte, bytes
//   {"version": 1, "ask": "upgrade", "packages": {"arm64": PACKAGE}, "boards": [], "preview": true}
//   {"version": 1, "ask": "cancel_upgrade"}
//   {"version": 1, "ask": "set", "board": "east", "key": "training.batch", "value": "16"}
// A PACKAGE has "version", "signing_key", and each file's name with "digest" and "bytes". "set"
// only lists the settings if it has no key.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "coordinator/control/upkeep_answers.hpp"
#include "core/base/json.hpp"

namespace signet {

struct UpgradesQuestion {};
struct PackagePart {
  std::uint64_t digest = 0, offset = 0;
  std::string content = {};  ///< at most kUploadPartMax
};
struct UpgradeOrder {
  UpgradePackages packages = {};
  std::vector<std::string> boards = {};  ///< none: all
  bool is_preview = false;               ///< nothing is changed, and no file is needed
};
struct CancelUpgrade {};
struct SetOrder {
  std::string board;
  std::string key = {}, value = {};
};
using UpkeepRequest =
    std::variant<UpgradesQuestion, PackagePart, UpgradeOrder, CancelUpgrade, SetOrder>;

/// Fails like config::parse_board_setting(), and with Malformed for a text that no message holds.
Status check_setting(const SetOrder& order);

std::string upkeep_request_text(const UpkeepRequest& request);
/// Returns nothing if the text is no such request. Fails with Malformed if it is invalid.
std::optional<Result<UpkeepRequest>> read_upkeep_request(std::string_view question);

std::string upgrades_answer(const UpgradesAnswer& answer);
std::string settings_answer(const SettingsAnswer& answer);
// For clients. They fail like read_status().
Result<UpgradesAnswer> read_upgrades(std::string_view answer);
Result<SettingsAnswer> read_settings_answer(std::string_view answer);

Json upgrades_json(const UpgradesAnswer& answer);
Json settings_json(const SettingsAnswer& answer);

/// The contents of signet.upkeep.
struct SavedUpkeep {
  RolloutRecord rollout = {};
  SettingDesk::Boards settings = {};

  bool operator==(const SavedUpkeep&) const = default;
};
std::string upkeep_text(const SavedUpkeep& saved);
/// Fails with Corrupt, or with Mismatch for the file of a later release.
Result<SavedUpkeep> read_upkeep_text(std::string_view text);

}  // namespace signet
