#include "agent/upkeep/upgrade_folder.hpp"

#include <array>
#include <filesystem>
#include <system_error>
#include <tuple>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/base/version.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/mounts.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {
namespace {

constexpr const char* kPackagedState = "/var/lib/signet-agent";
constexpr const char* kInstalledFile = "/var/lib/signet-upgrade/installed";
constexpr const char* kStepFile = "/var/lib/signet-upgrade/step";
constexpr const char* kBackupFile = "/var/lib/signet-upgrade/previous.deb";
constexpr const char* kInstallerFolder = "/run/signet-upgrade";
constexpr const char* kSigningKeyFile = "/usr/share/keyrings/signet.asc";

std::string start_of(const std::string& path) {
  constexpr std::size_t kBytesMax = 256;
  const auto bytes = read_file_start(path, kBytesMax);
  return bytes ? std::string(to_text(*bytes)) : "";
}

/// Both are "" unless the file has two words that fit into a message.
std::pair<std::string, std::string> two_words_in(const std::string& path) {
  const std::string line = start_of(path);
  const std::size_t space = line.find(' ');
  if (space == std::string::npos) return {};
  std::pair words(line.substr(0, space), line.substr(space + 1, line.find('\n') - space - 1));
  return is_package_word(words.first) && is_package_word(words.second) ? words : decltype(words)();
}

UpgradeObstacle obstacle_of(const UpgradeReport& package, const AgentConfig& config) {
  if (package.architecture.empty()) return UpgradeObstacle::NoPackage;
  if (config.upgrades == UpgradeMode::Off) return UpgradeObstacle::SwitchedOff;
  if (config.upgrades == UpgradeMode::Auto && config.privacy.epsilon_max)
    return UpgradeObstacle::PrivacyLimit;
  if (package.signing_key.empty()) return UpgradeObstacle::NoSigningKey;
  return writes_stay_in_ram("/usr/bin/signet-agent") ? UpgradeObstacle::RootInRam
                                                     : UpgradeObstacle::None;
}

}  // namespace

UpgradeFolder::UpgradeFolder(const AgentConfig& config, const std::string& state_folder)
    : root_(config.board_root), inbox_(state_folder + "/upgrade/") {
  // An image of a container has the package too, but no systemd.
  if (state_folder == root_ + kPackagedState && exists(root_ + "/run/systemd/system"))
    std::tie(package_.version, package_.architecture) = two_words_in(root_ + kInstalledFile);
  if (!is_packaged()) package_.version = kVersion;
  if (is_packaged()) package_.signing_key = signing_key_in(start_of(root_ + kSigningKeyFile));
  package_.obstacle = obstacle_of(package_, config);
}

SavedUpgrade UpgradeFolder::saved() const {
  if (!is_packaged()) return {};
  const auto bytes = read_file(inbox_ + "offer");
  const auto message = bytes ? decode_upkeep_message(*bytes) : bytes.error();
  const auto* offer = message ? std::get_if<UpgradeOffer>(&*message) : nullptr;
  if (offer == nullptr) return {};
  SavedUpgrade saved{*offer};
  for (std::size_t i = 0; i < saved.sizes.size(); ++i) {
    std::error_code missing;
    const std::uintmax_t size = std::filesystem::file_size(path_of(i), missing);
    saved.sizes.at(i) = missing ? 0 : size;
  }
  return saved;
}

// The installer moves from each of these states to the next, so this order misses none.
InstallerState UpgradeFolder::installer() const {
  if (!is_packaged()) return {};
  InstallerState state{exists(inbox_ + "install"), exists(root_ + kInstallerFolder),
                       exists(root_ + kBackupFile)};
  const auto [attempt, step] = two_words_in(root_ + kStepFile);
  state.attempt = from_text<std::uint64_t>(attempt).value_or(0);
  state.step = step;
  return state;
}

Status UpgradeFolder::write(const char* name, ByteView content) const {
  std::error_code ignored;  // Writing the file reports it.
  std::filesystem::create_directory(inbox_, ignored);
  remove_unfinished_writes(inbox_ + name);
  return write_file_atomically(inbox_ + name, content);
}

Status UpgradeFolder::perform(const UpgradeClient::Save& action) const {
  for (std::size_t i = 0; i < action.saved.sizes.size(); ++i)
    if (Status removed = action.saved.sizes.at(i) == 0 ? remove_file(path_of(i)) : Status();
        !removed)
      return removed;
  return write("offer", encode_upkeep_message(action.saved.offer));
}

/// The file is synchronised, so that a power cut leaves no hole in it.
Status UpgradeFolder::perform(const UpgradeClient::Append& action) const {
  auto file = PlainFile::open(path_of(action.file));
  if (!file) return file.error();
  const Status written =
      file->write_at(action.piece.offset, std::array{ByteView(action.piece.data)});
  return written ? file->synchronise() : written;
}

Status UpgradeFolder::perform(const UpgradeClient::AskInstaller& action) const {
  return write("install", view_bytes(std::to_string(action.attempt)));
}

Status UpgradeFolder::perform(const UpgradeClient::WithdrawRequest& /*action*/) const {
  return remove_file(inbox_ + "install");
}

Status UpgradeFolder::perform(const UpgradeClient::ConfirmContact& action) const {
  return write("heard", view_bytes(action.version));
}

std::optional<std::size_t> UpgradeFolder::find_wrong(const UpgradeFiles& files) const {
  for (std::size_t i = 0; i < files.size(); ++i)
    if (const auto bytes = read_file(path_of(i)); !bytes || digest(*bytes) != files.at(i).digest)
      return i;
  return std::nullopt;
}

}  // namespace signet
