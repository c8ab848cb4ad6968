#include <cerrno>
#include <utility>

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include "core/platform/board.hpp"
#include "core/platform/system_error.hpp"

namespace signet {

Status become_user(const std::string& name) {
  const passwd* user = ::getpwnam(name.c_str());
  if (user == nullptr)
    return Error{ErrorKind::Missing,
                 "there is no user " + name + "; reinstall the Signet package to create this user"};
  const auto [uid, gid] = std::pair(user->pw_uid, user->pw_gid);
  if (::initgroups(name.c_str(), gid) != 0 || ::setgid(gid) != 0 || ::setuid(uid) != 0)
    return system_error(errno, "user " + name, "cannot switch to this user");
  return {};
}

}  // namespace signet
