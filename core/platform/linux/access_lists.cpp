#include <bit>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <utility>

#include <linux/limits.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include "core/platform/files/access.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace access_detail {

static_assert(std::endian::native == std::endian::little, "the kernel's lists are little-endian");

constexpr const char* kAttribute = "system.posix_acl_access";
constexpr std::uint32_t kNoId = 0xffff'ffff;

/// The rights by tag and id, in the order that the kernel requires.
using AccessList = std::map<std::pair<int, std::uint32_t>, unsigned>;

/// The rights that are in effect, without the mask.
Result<AccessList> read_list(const std::string& path, unsigned mode) {
  std::string bytes(XATTR_SIZE_MAX, '\0');
  const ssize_t size = ::lgetxattr(path.c_str(), kAttribute, bytes.data(), bytes.size());
  if (size < 0 && errno != ENODATA)
    return system_error(errno, path, "its access control list cannot be read");
  bytes.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  const unsigned mask = mode >> 3 & 7;
  AccessList list{{{ACL_GROUP_OBJ, kNoId}, mask}};
  posix_acl_xattr_entry entry{};
  for (std::size_t at = sizeof(posix_acl_xattr_header); at + sizeof entry <= bytes.size();
       at += sizeof entry) {
    std::memcpy(&entry, &bytes[at], sizeof entry);
    if (entry.e_tag != ACL_MASK) list[{entry.e_tag, entry.e_id}] = entry.e_perm & mask;
  }
  list[{ACL_USER_OBJ, kNoId}] = mode >> 6 & 7;
  list[{ACL_OTHER, kNoId}] = mode & 7;
  return list;
}

Status write_list(const std::string& path, const AccessList& list) {
  const posix_acl_xattr_header header{POSIX_ACL_XATTR_VERSION};
  std::string bytes(reinterpret_cast<const char*>(&header), sizeof header);
  for (const auto& [who, rights] : list) {
    const posix_acl_xattr_entry entry{static_cast<std::uint16_t>(who.first),
                                      static_cast<std::uint16_t>(rights), who.second};
    bytes.append(reinterpret_cast<const char*>(&entry), sizeof entry);
  }
  return set_access_list(path, bytes);
}

}  // namespace access_detail

std::string access_list_of(const std::string& path) {
  std::string list(XATTR_SIZE_MAX, '\0');
  const ssize_t size =
      ::lgetxattr(path.c_str(), access_detail::kAttribute, list.data(), list.size());
  list.resize(size < 0 ? 0 : static_cast<std::size_t>(size));
  return list;
}

Status set_access_list(const std::string& path, const std::string& list) {
  if (::lsetxattr(path.c_str(), access_detail::kAttribute, list.data(), list.size(), 0) == 0)
    return {};
  return system_error(errno, path, "its access control list cannot be written");
}

Result<bool> grant_access(const std::string& path, const std::string& user, unsigned rights) {
  using namespace access_detail;
  const passwd* found = ::getpwnam(user.c_str());
  if (found == nullptr) return Error{ErrorKind::Missing, "there is no user " + user};
  struct stat about = {};
  if (::lstat(path.c_str(), &about) != 0) return system_error(errno, path, "cannot be accessed");
  if ((about.st_mode & rights) == rights) return false;
  auto list = read_list(path, about.st_mode);
  if (!list) return list.error();
  unsigned& own = (*list)[{ACL_USER, found->pw_uid}];
  unsigned& group = (*list)[{ACL_GROUP, found->pw_gid}];
  if ((own & group & rights) == rights) return false;
  own |= rights;
  group |= rights;
  (*list)[{ACL_MASK, kNoId}] = (about.st_mode >> 3 & 7) | rights;
  if (auto written = write_list(path, *list); !written) return written.error();
  return true;
}

}  // namespace signet
