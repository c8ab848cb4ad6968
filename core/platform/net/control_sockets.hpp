#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// The `paths` at which a process listens, and those that this user may not access.
std::vector<std::string> answered_sockets(std::vector<std::string> paths);

/// Deletes control sockets in `folder`, with names that end with `suffix`, that killed coordinators
/// left more than a minute ago. Returns their number.
std::size_t remove_dead_sockets(const std::string& folder, std::string_view suffix);

}  // namespace signet
