#include "agent/follow/folder_watch.hpp"

#include <array>
#include <cstring>

#include <sys/inotify.h>
#include <unistd.h>

#include "core/input/bytes/file_names.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"

namespace signet {

FolderWatch::FolderWatch() : fd_(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC)) {
  if (fd_ < 0)
    log_warning(
        "file changes are detected up to a second late, because inotify is not available; "
        "raise fs.inotify.max_user_instances with sysctl");
}

FolderWatch::~FolderWatch() {
  if (fd_ >= 0) ::close(fd_);
}

void FolderWatch::add(const std::string& folder) {
  const int watch = ::inotify_add_watch(
      fd_, folder.c_str(),
      IN_ONLYDIR | IN_CREATE | IN_MODIFY | IN_CLOSE_WRITE | IN_MOVE | IN_DELETE);
  if (watch >= 0) watches_[as_folder(folder)] = watch;
}

void FolderWatch::read_events() {
  std::array<char, 16384> buffer{};
  const ssize_t count = ::read(fd_, buffer.data(), buffer.size());
  for (std::size_t at = 0; count > 0 && at < static_cast<std::size_t>(count);) {
    inotify_event event{};
    std::memcpy(&event, &buffer[at], sizeof event);
    note(event.wd, event.mask, event.len > 0 ? &buffer[at + sizeof event] : "");
    at += sizeof event + event.len;
  }
}

void FolderWatch::note(int watch, std::uint32_t mask, const std::string& name) {
  ++changes_;
  if ((mask & IN_Q_OVERFLOW) != 0) written_.clear();
  if ((mask & IN_IGNORED) != 0)
    std::erase_if(watches_, [&](const auto& each) { return each.second == watch; });
  if ((mask & IN_MODIFY) != 0) {
    written_.emplace(watch, name);
  } else {
    written_.erase({watch, name});
  }
}

bool FolderWatch::is_being_written(const std::string& path) const {
  const auto watch = watches_.find(as_folder(folder_of(path)));
  return watch != watches_.end() && written_.contains({watch->second, name_part(path)});
}

}  // namespace signet
