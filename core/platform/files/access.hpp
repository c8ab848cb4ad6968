#pragma once

#include <string>

#include "core/base/result.hpp"

namespace signet {

/// True if `path` exists and this user may enter its folders. For optional places, such as the
/// working folder; see exists().
bool is_visible(const std::string& path);

/// Fails with Denied if this user may not enter a folder of `path`, and names that folder. The path
/// need not exist.
Status check_reachable(const std::string& path);

/// Rights, as in a digit of a file's mode.
inline constexpr unsigned kMayRead = 4, kMayEnter = 1;

/// Gives `user` and its group these rights by entries in the access control list (acl(5)), unless
/// all users have them. Nobody else gains a right. Returns false if nothing had to be changed. Does
/// not follow a link at `path`. Fails with Missing (path or user), Denied, or Unavailable if the
/// file system has no such lists. Only on Linux.
Result<bool> grant_access(const std::string& path, const std::string& user, unsigned rights);

/// The access control list of a file in the kernel's form; "" if it has none. Follows no link.
std::string access_list_of(const std::string& path);
/// Gives a file such a list. Fails with Missing, Denied or Unavailable.
Status set_access_list(const std::string& path, const std::string& list);

}  // namespace signet
