// The agent only fetches an upgrade. Root's *installer*, agent/deploy/signet-upgrade, lets apt
// verify and install it, and keeps a *backup* of the old package until the new agent has reached
// its coordinator. That time is the *trial*.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/time.hpp"
#include "core/wire/piece_size.hpp"
#include "core/wire/upkeep_messages.hpp"

namespace signet {

/// What the files of the installer show.
struct InstallerState {
  bool is_asked = false;    ///< the agent's request has not been taken yet
  bool is_running = false;  ///< it has been taken
  bool has_backup = false;
  std::uint64_t attempt = 0;  ///< of its last work
  std::string step = {};      ///< the last one that this work has begun

  bool is_busy() const { return is_asked || is_running || has_backup; }
};

/// What a board keeps of an upgrade.
struct SavedUpgrade {
  UpgradeOffer offer = {};  ///< its permit is Install once the board has tried it
  std::array<std::uint64_t, kUpgradeFileNames.size()> sizes = {};  ///< of the files so far
};

/// The board's side of an upgrade, as a state machine without I/O or clock.
class UpgradeClient {
 public:
  // Actions, to be performed in order. If one fails, call fail() and skip the others.
  /// Empty the files whose size is 0, and then save the offer.
  struct Save {
    SavedUpgrade saved;
  };
  struct Append {
    std::size_t file = 0;
    UpgradePiece piece;
  };
  /// Compare the files with their digests, and answer with verified().
  struct Verify {
    UpgradeFiles files;
  };
  struct AskInstaller {
    std::uint64_t attempt = 0;
  };
  struct WithdrawRequest {};
  /// Tell the installer that this version has reached the coordinator.
  struct ConfirmContact {
    std::string version;
  };
  using Action = std::variant<Save, Append, Verify, AskInstaller, WithdrawRequest, ConfirmContact>;

  /// The installer takes a request at once, unless its units do not run.
  static constexpr Duration kStartMax = std::chrono::minutes(5);

  /// `package` has the fields of a report up to its obstacle.
  UpgradeClient(UpgradeReport package, SavedUpgrade saved, InstallerState installer);

  /// A permit holds only for its connection.
  void connected();
  void take(UpgradeOffer offer);
  void take(Instant now, UpgradePiece piece);
  /// `is_free`: nothing on the board would be interrupted by an installation.
  void look(Instant now, InstallerState installer, bool is_free);
  /// `wrong` is the first file with another digest, if there is one.
  void verified(std::optional<std::size_t> wrong);
  /// The board cannot save the upgrade. It tries again with the next attempt.
  void fail();

  std::vector<Action> take_actions() { return std::exchange(actions_, {}); }
  /// The request to send now, if one is due.
  std::optional<UpgradeRequest> next_request(Instant now);
  /// The time of the next request; kNever if there is none to make.
  Instant due() const;

  UpgradeReport report() const;
  /// While this is true, the agent must do nothing but upkeep, and write no other file.
  bool is_installing() const { return installer_.is_busy(); }
  /// False if look() would do nothing.
  bool has_work() const;
  /// True if the coordinator lets this upgrade go on.
  bool is_active() const;

 private:
  UpgradeStage stage() const;
  std::optional<std::size_t> missing_file() const;
  void save() { actions_.emplace_back(Save{saved_}); }

  UpgradeReport package_;
  SavedUpgrade saved_;
  InstallerState installer_;
  UpgradePermit permit_ = UpgradePermit::Wait;
  std::string own_failure_;  // a step; "" if there is none
  bool is_verified_ = false, has_confirmed_ = false;
  Instant request_at_ = Instant::min(), withdraw_at_ = kNever;
  PieceSize piece_;
  std::vector<Action> actions_;
};

}  // namespace signet
