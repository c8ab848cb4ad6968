#include "core/platform/files/files.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <limits>
#include <memory>
#include <system_error>
#include <utility>

#include <dirent.h>
#include <fcntl.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/error.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

/// RAII wrapper of a file descriptor.
class Descriptor {
 public:
  explicit Descriptor(int fd) : fd_(fd) {}
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;

  explicit operator bool() const { return fd_ >= 0; }
  int fd() const { return fd_; }
  /// Some file systems report write errors only when a file is closed.
  bool close() { return ::close(std::exchange(fd_, -1)) == 0; }

 private:
  int fd_;
};

template <typename Call>
auto repeat_when_interrupted(Call&& call) {
  auto got = call();
  while (got < 0 && errno == EINTR) got = call();
  return got;
}

bool write_whole(int fd, ByteView content) {
  while (!content.empty()) {
    const auto n =
        repeat_when_interrupted([&] { return ::write(fd, content.data(), content.size()); });
    if (n < 0) return false;
    content = content.subspan(static_cast<std::size_t>(n));
  }
  return true;
}

/// Creates a new file in the folder of `path` and stores its name in `name`. Skips names that a
/// crash left over.
int open_beside(const std::string& path, unsigned permissions, std::string& name) {
  for (int attempt = 0; attempt < 100; ++attempt) {
    name = path + ".new-" + std::to_string(::getpid()) + "-" + std::to_string(attempt);
    const int fd = ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC,
                          static_cast<mode_t>(permissions));
    if (fd >= 0 || errno != EEXIST) return fd;
  }
  return -1;
}

/// 0 or the errno of the first failed step.
int write_and_rename(Descriptor& file, const std::string& name, const std::string& path,
                     std::span<const ByteView> parts) {
  const auto write = [&file](ByteView part) { return write_whole(file.fd(), part); };
  const bool done = std::ranges::all_of(parts, write) && sync_to_disk(file.fd()) && file.close() &&
                    ::rename(name.c_str(), path.c_str()) == 0;
  return done ? 0 : errno;
}

/// The new name is part of the folder's data, which has to be synchronised separately.
Status synchronise_folder_of(const std::string& path) {
  const std::string folder = folder_of(path);
  const Descriptor directory(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!directory || !sync_to_disk(directory.fd()))
    return system_error(errno, folder, "cannot be synchronised");
  return {};
}

/// 0 or the errno of the first failed step. link(2) does not replace existing files, unlike
/// rename(2).
int write_and_link(Descriptor& file, const std::string& name, const std::string& path,
                   ByteView content, const passwd* owner) {
  const bool done = (owner == nullptr || ::fchown(file.fd(), owner->pw_uid, owner->pw_gid) == 0) &&
                    write_whole(file.fd(), content) && sync_to_disk(file.fd()) && file.close() &&
                    ::link(name.c_str(), path.c_str()) == 0;
  const int failed = done ? 0 : errno;
  ::unlink(name.c_str());
  return failed;
}

enum class Umask { Counts, IsIgnored };

Status replace_file(const std::string& given, std::span<const ByteView> parts, unsigned permissions,
                    Umask umask) {
  const std::string path = link_target(given);
  std::string name;
  Descriptor file(open_beside(path, permissions, name));
  if (!file) return system_error(errno, path, "cannot be written");
  const bool wrong =
      umask == Umask::IsIgnored && ::fchmod(file.fd(), static_cast<mode_t>(permissions)) != 0;
  const int failed = wrong ? errno : write_and_rename(file, name, path, parts);
  if (failed != 0) {
    ::unlink(name.c_str());
    return system_error(failed, path, "cannot be written");
  }
  return synchronise_folder_of(path);
}

}  // namespace

Result<Bytes> read_file(const std::string& path) {
  return read_file_start(path, std::numeric_limits<std::size_t>::max());
}

Result<Bytes> read_file_part(const std::string& path, std::uint64_t offset, std::size_t bytes_max) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file) return system_error(errno, path, "cannot be opened for reading");
  Bytes part(bytes_max);
  std::size_t size = 0;
  while (size < bytes_max) {
    const auto got = repeat_when_interrupted([&] {
      return ::pread(file.fd(), &part[size], bytes_max - size, static_cast<off_t>(offset + size));
    });
    if (got < 0) return system_error(errno, path, "cannot be read");
    if (got == 0) break;
    size += static_cast<std::size_t>(got);
  }
  part.resize(size);
  return part;
}

void remove_unfinished_writes(const std::string& path) {
  const std::string start = path.substr(path.rfind('/') + 1) + ".new-";
  if (const auto names = names_in(folder_of(path), ""))
    for (const std::string& name : *names)
      if (name.starts_with(start) &&
          name.find_first_not_of("0123456789-", start.size()) == std::string::npos)
        ::unlink((folder_of(path) + "/" + name).c_str());
}

Result<Bytes> read_file_start(const std::string& path, std::size_t bytes_max) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file) return system_error(errno, path, "cannot be opened for reading");
  Bytes content;
  struct stat about = {};
  // Only a hint: files in /proc have size 0.
  if (::fstat(file.fd(), &about) == 0 && about.st_size > 0) {
    const auto size = std::min<std::uint64_t>(static_cast<std::uint64_t>(about.st_size), bytes_max);
    if (size > content.max_size())
      return error_in({path}, ErrorKind::Full,
                      "has " + std::to_string(size) +
                          " bytes, more than a program can hold in memory on this 32-bit system",
                      "give this board a smaller file");
    content.reserve(static_cast<std::size_t>(size));
  }
  std::array<std::byte, 65536> block;
  while (content.size() < bytes_max) {
    const std::size_t wanted = std::min(block.size(), bytes_max - content.size());
    const auto n = repeat_when_interrupted([&] { return ::read(file.fd(), block.data(), wanted); });
    if (n < 0) return system_error(errno, path, "cannot be read");
    if (n == 0) break;
    content.insert(content.end(), block.begin(), block.begin() + n);
  }
  return content;
}

Status write_file_atomically(const std::string& path, ByteView content, unsigned permissions) {
  return replace_file(path, {&content, 1}, permissions, Umask::Counts);
}

Status write_public_file(const std::string& path, ByteView content) {
  return write_file_parts(path, {&content, 1}, true);
}

Status write_file_parts(const std::string& path, std::span<const ByteView> parts, bool is_public) {
  return replace_file(path, parts, 0644, is_public ? Umask::IsIgnored : Umask::Counts);
}

Status write_to_stdout(const std::string& text) {
  errno = 0;
  const bool written = std::fputs(text.c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
  return written ? Status() : system_error(errno, "the standard output", "cannot be written");
}

Status create_private_file(const std::string& path, ByteView content, const std::string& owner) {
  const passwd* user = owner.empty() ? nullptr : ::getpwnam(owner.c_str());
  if (user == nullptr && !owner.empty())
    return error_in(
        {path}, ErrorKind::Missing,
        "cannot be created for the user " + owner + ", because that user does not exist");
  std::string name;
  Descriptor file(open_beside(path, 0600, name));
  if (!file) return system_error(errno, path, "cannot be written");
  const int failed = write_and_link(file, name, path, content, user);
  if (failed == EEXIST)
    return error_in({path}, ErrorKind::Denied, "exists already and was not changed");
  if (failed != 0) return system_error(failed, path, "cannot be written");
  return synchronise_folder_of(path);
}

Status rename_file(const std::string& from, const std::string& to) {
  if (std::rename(from.c_str(), to.c_str()) != 0)
    return system_error(errno, from, "cannot be renamed to " + to);
  return {};
}

bool exists(const std::string& path) {
  return ::access(path.c_str(), F_OK) == 0 || errno == EACCES;
}

std::string link_target(const std::string& path) {
  constexpr int kLinksMost = 40;  // as many as Linux follows
  std::filesystem::path at = path;
  for (int n = 0; n < kLinksMost; ++n) {
    std::error_code is_no_link;
    const auto target = std::filesystem::read_symlink(at, is_no_link);
    if (is_no_link) return at.string();
    at = at.parent_path() / target;  // just `target` if that is absolute
  }
  return path;  // a circle, which opening it reports
}

// Not std::filesystem::directory_iterator, whose layout differs between the libstdc++ of Debian's
// armhf and that of 32-bit Raspberry Pi OS.
Result<std::vector<std::string>> names_in(const std::string& folder, std::string_view suffix) {
  const std::unique_ptr<DIR, int (*)(DIR*)> entries(::opendir(folder.c_str()), ::closedir);
  if (!entries) return system_error(errno, folder, "cannot be listed");
  std::vector<std::string> names;
  for (;;) {
    errno = 0;
    const dirent* entry = ::readdir(entries.get());
    if (entry == nullptr) break;
    const std::string_view name = entry->d_name;
    if (name != "." && name != ".." && name.ends_with(suffix)) names.emplace_back(name);
  }
  if (errno != 0) return system_error(errno, folder, "cannot be listed");
  std::ranges::sort(names);
  return names;
}

Result<std::vector<std::string>> list_folder(const std::string& folder) {
  auto names = names_in(folder, "");
  if (!names) return names;
  for (std::string& name : *names) {
    std::error_code gone;  // Ignored: a broken link counts as a file.
    if (std::filesystem::is_directory(folder + "/" + name, gone)) name += '/';
  }
  std::ranges::sort(*names);
  return names;
}

std::string path_in_any_case(const std::string& path) {
  if (exists(path)) return path;
  const auto same = [](char a, char b) {
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
    return lower(a) == lower(b);
  };
  const std::string folder = path.substr(0, path.rfind('/') + 1);
  const std::string_view name = std::string_view(path).substr(folder.size());
  std::string found;
  const auto names = list_folder(folder.empty() ? "." : folder);
  if (!names) return path;
  for (const std::string& each : *names) {
    if (!std::ranges::equal(each, name, same)) continue;
    if (!found.empty()) return path;
    found = folder + each;
  }
  return found.empty() ? path : found;
}

Result<Bytes> read_data_file(const std::string& path) {
  return read_file(path_in_any_case(path));
}

Status check_writable(const std::string& path) {
  const std::string folder = folder_of(link_target(path));
  if (!exists(folder))
    return error_in({path}, ErrorKind::Missing, "the folder " + folder + " does not exist",
                    "create it or choose another path");
  struct stat about = {};
  if (::stat(path.c_str(), &about) == 0) {
    if (!S_ISREG(about.st_mode))
      return error_in({path}, ErrorKind::Denied, "is not a file", "choose another path");
    if (::access(path.c_str(), W_OK) != 0) return system_error(errno, path, "cannot be written");
  }
  if (::access(folder.c_str(), W_OK | X_OK) != 0)
    return system_error(errno, path, "no files can be created in " + folder);
  return {};
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

std::string host_name() {
  std::array<char, 256> name = {};
  if (::gethostname(name.data(), name.size() - 1) != 0 || name[0] == '\0') return "localhost";
  return name.data();
}

}  // namespace signet
