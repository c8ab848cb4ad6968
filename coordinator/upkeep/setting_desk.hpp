#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "core/wire/upkeep_messages.hpp"

namespace signet {

/// Keeps the settings of `signet set`, as a state machine without I/O or clock.
///
/// A board reports all that it has, and gets only the differences. The desk adopts those that it
/// does not know, so that a restored backup clears none.
class SettingDesk {
 public:
  struct Board {
    std::map<std::string, std::string> wanted = {};  ///< "": the board is to clear the key
    std::vector<Setting> reported = {};

    /// What the board lacks of `wanted`.
    std::vector<Setting> changes() const;
    bool operator==(const Board&) const = default;
  };
  using Boards = std::map<std::string, Board>;

  explicit SettingDesk(Boards saved = {}) : boards_(std::move(saved)) {}

  /// An empty value clears the key. Fails with Missing if it is not set, and with Full.
  Status set(const std::string& board, const Setting& setting);
  /// A message of the board has come over a new connection.
  void connect(const std::string& board);
  void take_report(Instant now, const std::string& name, std::vector<Setting> settings);
  void rename(const std::string& from, const std::string& to);
  void forget(const std::string& board);

  /// The messages to send now, with the names of their boards.
  std::vector<std::pair<std::string, SettingChanges>> take_changes(Instant now);
  /// True if boards() has changed since the last call.
  bool take_change() { return std::exchange(has_changed_, false); }
  const Boards& boards() const { return boards_; }

 private:
  Boards boards_;  // only those with settings
  std::set<std::string> due_;
  std::map<std::string, Instant> sent_at_;
  bool has_changed_ = false;
};

}  // namespace signet
