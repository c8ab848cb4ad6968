#pragma once

#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "core/platform/net/route.hpp"

namespace signet {

/// The address at which the board has last heard its coordinator, so that it knows after a restart
/// which one to try, and whether it is far.
///
/// The file is agent.address, in a service's state folder or else beside the key agent.key. Its one
/// line has the address of the configuration, 6 if that is a name for IPv6 or else 4, and the IP
/// address. If the round trip is known, its milliseconds and "exact" or "at-most" follow.
class SavedRoute {
 public:
  /// `state_folder`: "" without a service. Without both, nothing is saved.
  SavedRoute(const std::string& key_file, const std::string& state_folder);

  /// None if the file is missing or damaged.
  std::optional<LastRoute> read() const;
  /// Fails like write_file_atomically().
  Status save(const LastRoute& last) const;

 private:
  std::string path_;
};

}  // namespace signet
