// What `signet upgrade`, `signet set` and the page show. Fields are the keys of their JSON, which
// docs/formats.md lists.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordinator/control/answers.hpp"
#include "coordinator/upkeep/rollout.hpp"
#include "coordinator/upkeep/setting_desk.hpp"

namespace signet {

struct BoardUpgrade {
  std::string name;
  std::string version = {}, architecture = {};  ///< "": not known
  /// unknown, idle, unable, waiting, fetching, installing, done or failed. In a preview: planned,
  /// done, unable, older or other_key.
  std::string state = {};
  std::string text = {};    ///< the state and its reason, for people
  std::string target = {};  ///< the version that it is to get; "": none
  /// Of that upgrade's files. A preview has only those that the board lacks.
  std::uint64_t bytes = 0, fetched = 0;

  bool operator==(const BoardUpgrade&) const = default;
};

struct UpgradesAnswer {
  std::vector<BoardUpgrade> boards = {};
  std::string version = {};  ///< of the coordinator
};

std::vector<BoardUpgrade> answer_upgrades(const Rollout& rollout,
                                          std::span<const std::string> boards);
/// What Rollout::order() would do.
std::vector<BoardUpgrade> preview_upgrades(const Rollout& rollout, const UpgradePackages& packages,
                                           std::span<const std::string> boards);
/// None unless a failure has stopped the roll-out.
std::optional<JobProblem> problem_of_rollout(const Rollout& rollout);

struct SettingAnswer {
  std::string key, value;
  std::string state = {};   ///< waiting, applied or refused
  std::string reason = {};  ///< why it waits, or was refused

  bool operator==(const SettingAnswer&) const = default;
};

struct SettingsAnswer {
  std::vector<SettingAnswer> settings = {};
};

SettingsAnswer answer_settings(const SettingDesk& desk, const std::string& board);

}  // namespace signet
