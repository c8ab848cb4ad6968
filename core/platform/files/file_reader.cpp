#include "core/platform/files/file_reader.hpp"

#include <cerrno>
#include <utility>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/platform/system_error.hpp"

namespace signet {

Result<FileReader> FileReader::open(const std::string& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return system_error(errno, path, "cannot be opened for reading");
  ::posix_fadvise(fd, 0, 0, POSIX_FADV_SEQUENTIAL);
  return FileReader(path, fd);
}

FileReader::FileReader(FileReader&& other) noexcept
    : path_(std::move(other.path_)), fd_(std::exchange(other.fd_, -1)) {}

FileReader::~FileReader() {
  if (fd_ >= 0) ::close(fd_);
}

std::uint64_t FileReader::size() const {
  struct stat about = {};
  return ::fstat(fd_, &about) == 0 ? static_cast<std::uint64_t>(about.st_size) : 0;
}

Result<Bytes> FileReader::read() {
  constexpr std::size_t piece_bytes = std::size_t{1} << 18;
  Bytes piece(piece_bytes);
  std::size_t there = 0;
  while (there < piece.size()) {
    const ssize_t n = ::read(fd_, piece.data() + there, piece.size() - there);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return system_error(errno, path_, "cannot be read");
    if (n == 0) break;
    there += static_cast<std::size_t>(n);
  }
  piece.resize(there);
  return piece;
}

}  // namespace signet
