// A *roll-out* brings the owner's packages to the boards. One board of each architecture goes
// first, and the others follow once a board runs that version. A failure stops it until the owner
// orders again. docs/upgrading.md describes it for users.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "core/wire/upkeep_messages.hpp"

namespace signet {

struct UpgradePackage {
  std::string version, signing_key;
  UpgradeFiles files = {};

  bool operator==(const UpgradePackage&) const = default;
};
/// By architecture.
using UpgradePackages = std::map<std::string, UpgradePackage>;

/// Why a board does not get a package.
enum class UpgradeRefusal { None, Obstacle, NoPackage, HasVersion, HasLaterVersion, OtherKey };
UpgradeRefusal refusal_of(const UpgradeReport& board, const UpgradePackages& packages);

/// What a restart needs.
struct RolloutRecord {
  struct Board {
    std::optional<UpgradeReport> report = {};  ///< the last one
    std::uint64_t attempt = 0;                 ///< 0: no upgrade is ordered, or it is done
    std::uint32_t repeats = 0;                 ///< attempts that the coordinator has added

    bool operator==(const Board&) const = default;
  };

  UpgradePackages packages = {};
  std::map<std::string, Board> boards = {};
  std::uint64_t last_attempt = 0;

  bool operator==(const RolloutRecord&) const = default;
};

/// Where a board's upgrade stands.
enum class UpgradeStanding {
  NotOrdered,
  Done,     ///< it has the version of the last order
  Refused,  ///< see refusal_of()
  Away,     ///< it does not answer
  Stopped,  ///< by another board's failure
  AfterRun,
  AfterFirstBoard,
  Fetching,
  Installing,
  Failed,
  Stuck,  ///< its installation has not ended in time
};

/// A state machine without I/O or clock. After each call, send what take_offers() returns.
class Rollout {
 public:
  /// The installer gives up after an hour, and a rollback may follow.
  static constexpr Duration kInstallMax = std::chrono::hours(2);
  /// An attempt is repeated so often if the coordinator was away during its trial.
  static constexpr std::uint32_t kRepeatsMax = 3;
  /// An offer is sent again after this time without news, and then after doubling times.
  static constexpr Duration kAskAfter = std::chrono::minutes(1);

  Rollout(RolloutRecord saved, Instant now);

  /// A message of the board has come over a new connection.
  void connect(const std::string& board);
  void disconnect(const std::string& board);
  void take_report(Instant now, const std::string& name, UpgradeReport report);
  /// Returns false if the board may not have this piece now.
  bool take_request(Instant now, const std::string& name, const UpgradeRequest& request);
  /// The coordinator's machine has slept.
  void wake(Instant now);
  void set_run(bool is_open) { is_due_ |= std::exchange(has_run_, is_open) != is_open; }
  void rename(const std::string& from, const std::string& to);
  void forget(const std::string& board);

  /// Begins a new attempt for each of `boards` that refusal_of() admits, or that has not reported
  /// yet. Other boards keep their orders, unless the packages change or the roll-out has stopped.
  /// `time` is in seconds since 1970, and keeps attempts apart after a restored backup.
  void order(Instant now, UpgradePackages packages, std::span<const std::string> boards,
             std::int64_t time);
  /// Installations that have begun go on.
  void cancel();

  /// The offers to send now, with the names of their boards. Costs O(boards) after a change.
  std::vector<std::pair<std::string, UpgradeOffer>> take_offers(Instant now);
  /// True if record() has changed since the last call, apart from the progress of downloads.
  bool take_change() { return std::exchange(has_changed_, false); }

  const RolloutRecord& record() const { return record_; }
  /// As of the last take_offers().
  UpgradeStanding standing_of(const std::string& board) const;
  /// The same. A new run waits for the boards that are `Installing`.
  const std::vector<std::string>& installing() const { return installing_; }

 private:
  using Board = RolloutRecord::Board;
  /// What is known of a board without being saved.
  struct Contact {
    bool is_connected = false, needs_answer = false;
    std::optional<UpgradeOffer> sent = {};  ///< over this connection
    Instant unanswered_since = kNever, ask_at = kNever;
    Duration ask_after = kAskAfter;
    bool may_install = false;
    Instant installs_since{};  ///< or since the coordinator has woken
    bool was_missed = true;    ///< the coordinator was away after it had allowed the installation
    UpgradeStanding standing = UpgradeStanding::NotOrdered;
  };
  using ByArchitecture = std::map<std::string, std::string>;

  void begin_attempt(const std::string& name);
  void hear(Instant now, Contact& contact);
  const UpgradePackage* package_of(const Board& board) const;
  UpgradeStanding own_standing(Instant now, const Board& board, const Contact& contact) const;
  ByArchitecture first_boards() const;
  void plan(Instant now);
  std::optional<UpgradeOffer> offer_for(Instant now, const Board& board, Contact& contact);

  RolloutRecord record_;
  std::map<std::string, Contact> contacts_;  // one for each board of the record, and others
  std::vector<std::string> installing_;
  bool has_run_ = false, is_due_ = true, has_changed_ = false;
  Instant next_plan_ = kNever;
};

}  // namespace signet
