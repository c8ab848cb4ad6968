#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agent/upkeep/upgrade_folder.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// Connects UpgradeClient and the saved settings to the agent's event loop, and reports on both.
class UpkeepTaker {
 public:
  /// What the rest of the agent is doing.
  struct Agent {
    bool waits_for_run = false;  ///< the coordinator has said that it has none
    bool is_free = false;        ///< it takes part in no run, and works on no model
  };

  /// `settings` are the applied ones of the file at `settings_path`. `transport` must outlive the
  /// object.
  UpkeepTaker(const AgentConfig& config, const std::string& state_folder, std::string settings_path,
              std::vector<Setting> settings, AgentTransport& transport);

  /// Takes a frame for which is_upkeep_frame() is true.
  void receive(Instant now, ByteView frame);
  /// Call it in each turn of the loop, and at due().
  void turn(Instant now, Agent agent);
  Instant due() const;

  const UpgradeClient& upgrade() const { return client_; }
  /// True if the agent must start again, to apply settings or to wait for the installer.
  bool needs_restart() const { return has_new_settings_ || client_.is_installing(); }

 private:
  void take_settings(const SettingChanges& changes);
  void look_at_connection();
  void perform_actions();
  void report(Instant now);
  void log_change(const UpgradeReport& report);

  AgentTransport& transport_;
  UpgradeFolder folder_;
  UpgradeClient client_;
  std::string settings_path_;
  std::vector<Setting> settings_;
  bool has_new_settings_ = false;
  std::uint64_t connections_ = 0;
  bool may_speak_ = false;            // over this connection
  std::optional<UpkeepReport> told_;  // the same; without the progress of a download
  Instant repeat_at_ = kNever, look_at_ = kNever;
  UpgradeStage logged_ = UpgradeStage::Idle;
};

}  // namespace signet
