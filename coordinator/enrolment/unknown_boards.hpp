#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace signet {

/// Boards that know the coordinator's key, but whose own key the fleet has never had. After a
/// restore, these are the boards that joined since the backup.
class UnknownBoards {
 public:
  static constexpr std::size_t kListedMax = 16;
  static constexpr Duration kListedFor = std::chrono::hours(1);

  /// Records a contact; `address` may be "". Returns a line for the log, or "" if there is no news.
  std::string add(Instant now, const std::string& key, const std::string& address);
  /// A board has joined with this key.
  void remove(const std::string& key) { boards_.erase(key); }
  /// Such as "a board at 192.168.1.7".
  std::vector<std::string> list(Instant now) const;

 private:
  struct Board {
    std::string address;
    Instant heard;

    std::string text() const;
  };

  std::map<std::string, Board> boards_;  // by key
};

}  // namespace signet
