// *Upkeep* is what the owner does to a board from the laptop: an upgrade of its package, and a few
// settings. These are the messages of schemas/upkeep.fbs. Their numbers, names and limits never
// change.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The files of an upgrade, as a board names them, and their limits in bytes.
inline constexpr std::array kUpgradeFileNames{"InRelease", "Packages.gz", "signet-agent.deb"};
inline constexpr std::array<std::uint64_t, 3> kUpgradeFileBytesMax{1U << 20U, 4U << 20U,
                                                                   64U << 20U};
inline constexpr std::uint32_t kUpgradePieceMax = 64U << 10U;
/// Limits of a board's settings: their number, and the bytes of a key and of a value.
inline constexpr std::size_t kSettingsMax = 32, kSettingBytesMax = 300;

struct UpgradeFile {
  std::uint64_t digest = 0, bytes = 0;

  bool operator==(const UpgradeFile&) const = default;
};
using UpgradeFiles = std::array<UpgradeFile, kUpgradeFileNames.size()>;

std::uint64_t total_bytes(const UpgradeFiles& files);
/// True if no file is empty or beyond its limit.
bool are_within_limits(const UpgradeFiles& files);

/// How far a board may go. It also allows the steps before.
enum class UpgradePermit : std::uint8_t {
  Wait = 0,  ///< also for the numbers of later releases
  Fetch = 1,
  Install = 2,
};

struct UpgradeOffer {
  std::uint64_t attempt = 0;  ///< 0: nothing is offered, and the other fields are empty
  UpgradePermit permit = UpgradePermit::Wait;
  std::string version = {};
  UpgradeFiles files = {};

  bool operator==(const UpgradeOffer&) const = default;
};

struct UpgradeRequest {
  std::uint64_t digest = 0, offset = 0;
  std::uint32_t bytes_max = 0;

  bool operator==(const UpgradeRequest&) const = default;
};

struct UpgradePiece {
  std::uint64_t digest = 0, offset = 0;
  Bytes data = {};  ///< at most kUpgradePieceMax

  bool operator==(const UpgradePiece&) const = default;
};

/// Why a board cannot be upgraded from the laptop.
enum class UpgradeObstacle : std::uint8_t {
  None = 0,
  Other = 1,  ///< for the numbers of later releases
  SwitchedOff = 2,
  PrivacyLimit = 3,
  NoPackage = 4,  ///< the agent is not the service of a Debian package
  NoSigningKey = 5,
  RootInRam = 6,
};

enum class UpgradeStage : std::uint8_t {
  Idle = 0,  ///< also for the numbers of later releases
  Fetching = 1,
  Fetched = 2,
  Installing = 3,  ///< until the new agent has reached the coordinator, or the old one is back
  Failed = 4,
};

/// The steps that both sides know by name. The installer has further ones.
inline constexpr std::string_view kDownloadStep = "download", kSavingStep = "saving",
                                  kStartStep = "start", kContactStep = "contact";

struct UpgradeReport {
  std::string version = {}, architecture = {}, signing_key = {};
  UpgradeObstacle obstacle = UpgradeObstacle::None;
  std::uint64_t attempt = 0;
  UpgradeStage stage = UpgradeStage::Idle;
  std::uint64_t package_digest = 0, fetched = 0;
  std::string failed_step = {};
  bool awaits_contact = false;

  bool operator==(const UpgradeReport&) const = default;
};

enum class SettingOutcome : std::uint8_t {
  Waiting = 0,  ///< the board has saved it, and applies it after the run
  Applied = 1,
  Refused = 2,    ///< the key or the value is not allowed; also for the numbers of later releases
  Overruled = 3,  ///< by the board's configuration
  OutsideData = 4,
  DeletesData = 5,  ///< another path would change what data.delete_old deletes
  TooManyThreads = 6,
  NotSaved = 7,
};

struct Setting {
  std::string key;
  std::string value = {};  ///< "": the key is cleared
  SettingOutcome outcome = SettingOutcome::Waiting;

  bool operator==(const Setting&) const = default;
};

struct SettingChanges {
  std::vector<Setting> settings = {};

  bool operator==(const SettingChanges&) const = default;
};

struct UpkeepReport {
  UpgradeReport upgrade = {};
  std::vector<Setting> settings = {};

  bool operator==(const UpkeepReport&) const = default;
};

using UpkeepMessage =
    std::variant<UpkeepReport, UpgradeOffer, UpgradeRequest, UpgradePiece, SettingChanges>;

/// The only frame of the message.
Bytes encode_upkeep_message(const UpkeepMessage& message);
/// True if the frame has the identifier of these messages.
bool is_upkeep_frame(ByteView frame);
/// Decodes untrusted bytes. Texts are printable, and all sizes are within their limits. Fails with
/// Malformed.
Result<UpkeepMessage> decode_upkeep_message(ByteView frame);

/// True for a short text of the characters that Debian allows in a version.
bool is_package_word(std::string_view text);
/// True if apt takes `version` for later than `other`.
bool is_later_version(std::string_view version, std::string_view other);
/// Such as "0.14" for 0.14.3977.
std::string_view release_of(std::string_view version);
/// The fingerprint that `./dev cross` writes as a comment into signet.asc; "" if there is none.
std::string signing_key_in(std::string_view armored_key);

}  // namespace signet
