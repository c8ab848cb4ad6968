// The files through which the agent and the installer talk. Their names and contents never change,
// because the two may be of different releases; docs/formats.md lists them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "agent/config/config.hpp"
#include "agent/upkeep/upgrade_client.hpp"

namespace signet {

class UpgradeFolder {
 public:
  /// `state_folder` is that of the service; "" without one.
  UpgradeFolder(const AgentConfig& config, const std::string& state_folder);

  /// The fields of a report up to its obstacle.
  const UpgradeReport& package() const { return package_; }
  /// Nothing if the files are missing or damaged.
  SavedUpgrade saved() const;
  InstallerState installer() const;

  // These fail like write_file_atomically().
  Status perform(const UpgradeClient::Save& action) const;
  Status perform(const UpgradeClient::Append& action) const;
  Status perform(const UpgradeClient::AskInstaller& action) const;
  Status perform(const UpgradeClient::WithdrawRequest& action) const;
  Status perform(const UpgradeClient::ConfirmContact& action) const;
  /// The first file that cannot be read, or has another digest.
  std::optional<std::size_t> find_wrong(const UpgradeFiles& files) const;

 private:
  bool is_packaged() const { return !package_.architecture.empty(); }
  std::string path_of(std::size_t file) const { return inbox_ + kUpgradeFileNames.at(file); }
  Status write(const char* name, ByteView content) const;

  std::string root_, inbox_;
  UpgradeReport package_;
};

}  // namespace signet
