#include "core/platform/files/access.hpp"

#include <cerrno>

#include <unistd.h>

#include "core/base/error.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace access_detail {

bool is_closed(const std::string& path) {
  return ::access(path.c_str(), F_OK) != 0 && errno == EACCES;
}

}  // namespace access_detail

bool is_visible(const std::string& path) {
  return ::access(path.c_str(), F_OK) == 0;
}

Status check_reachable(const std::string& path) {
  using access_detail::is_closed;
  if (!is_closed(path)) return {};
  std::string folder = folder_of(link_target(path));
  while (is_closed(folder) && folder_of(link_target(folder)) != folder)
    folder = folder_of(link_target(folder));
  return error_in({path}, ErrorKind::Denied,
                  "permission denied: this user may not enter the folder " + folder);
}

}  // namespace signet
