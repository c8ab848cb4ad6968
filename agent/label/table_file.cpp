#include "agent/label/table_file.hpp"

#include <cerrno>
#include <tuple>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "core/base/error.hpp"
#include "core/platform/files/access.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace table_file_detail {

/// Without its byte order mark, a spreadsheet would no longer read the file as Unicode.
bool has_byte_order_mark(const std::string& path) {
  const auto start = read_file_start(path, 2);
  const std::string mark = start ? to_text(*start) : "";
  return mark == "\xEF\xBB" || mark == "\xFF\xFE" || mark == "\xFE\xFF";
}

/// The file never has another mode, not even for a moment.
Status write_with_mode(const std::string& path, const std::string& text, mode_t mode) {
  const mode_t mask = ::umask(0);
  Status written = write_file_atomically(path, view_bytes(text), mode);
  ::umask(mask);
  return written;
}

const char* remedy_for_denial(const std::string& folder) {
  struct statvfs about = {};
  if (::statvfs(folder.c_str(), &about) == 0 && (about.f_flag & ST_RDONLY) != 0)
    return "run this command with --data where the folder is writable, such as on a container's "
           "host, or edit the table there";
  return ::geteuid() != 0
             ? "run this command with sudo"
             : "run this command as the folder's owner, because a network drive may refuse root";
}

}  // namespace table_file_detail

TableFile::TableFile(std::string path)
    : path_(std::move(path)),
      folder_fd_(::open(folder_of(path_).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {
  // Some network drives have no locks, and writing reports a closed folder.
  if (folder_fd_ >= 0) std::ignore = ::flock(folder_fd_, LOCK_EX);
}

TableFile::~TableFile() {
  if (folder_fd_ >= 0) ::close(folder_fd_);
}

bool TableFile::is_new() const {
  struct stat about = {};
  if (::lstat(path_.c_str(), &about) != 0) return errno == ENOENT;
  return S_ISREG(about.st_mode) && about.st_size == 0;
}

Status TableFile::write(const std::string& text) const {
  using namespace table_file_detail;
  const std::string file = link_target(path_), access_list = access_list_of(file);
  struct stat before = {};
  const bool is_replaced = ::stat(file.c_str(), &before) == 0;
  const bool has_owner = is_replaced || ::stat(folder_of(path_).c_str(), &before) == 0;
  const Status written =
      write_with_mode(path_, (has_byte_order_mark(path_) ? "\xEF\xBB\xBF" : "") + text,
                      is_replaced ? before.st_mode & 0777 : 0644);
  if (!written && written.error().kind == ErrorKind::Denied)
    return with_remedy(without_remedy(written.error()), remedy_for_denial(folder_of(file)));
  if (!written) return written.error();
  if (const Status kept = access_list.empty() ? Status() : set_access_list(file, access_list);
      !kept)
    log_warning("{}", kept.error().message);
  // Only root can give a file away, others can at least keep its group, and memory cards often know
  // no owners.
  if (has_owner && ::lchown(file.c_str(), before.st_uid, before.st_gid) != 0)
    std::ignore = ::lchown(file.c_str(), static_cast<uid_t>(-1), before.st_gid);
  return {};
}

}  // namespace signet
