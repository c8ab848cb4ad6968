#include "agent/label/table_file.hpp"

#include <cerrno>
#include <tuple>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/error.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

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
  struct stat owner = {};
  const bool has_owner =
      ::stat(path_.c_str(), &owner) == 0 || ::stat(folder_of(path_).c_str(), &owner) == 0;
  // Without its byte order mark, a spreadsheet would no longer read the file as Unicode.
  const auto start = read_file_start(path_, 2);
  const std::string mark = start ? to_text(*start) : "";
  const bool has_mark = mark == "\xEF\xBB" || mark == "\xFF\xFE" || mark == "\xFE\xFF";
  const std::string whole = (has_mark ? "\xEF\xBB\xBF" : "") + text;
  if (auto written = write_public_file(path_, view_bytes(whole)); !written)
    return written.error().kind == ErrorKind::Denied
               ? with_remedy(without_remedy(written.error()), "run this command with sudo")
               : written.error();
  // Only root can give a file away, and memory cards often know no owners.
  if (has_owner) std::ignore = ::lchown(link_target(path_).c_str(), owner.st_uid, owner.st_gid);
  return {};
}

}  // namespace signet
