#include "core/platform/files/data_files.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <functional>
#include <memory>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/platform/files/files.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {
namespace {

class PieceReader {
 public:
  PieceReader(std::string name, int fd) : name_(std::move(name)), fd_(fd) {}
  PieceReader(const PieceReader&) = delete;
  PieceReader& operator=(const PieceReader&) = delete;
  ~PieceReader() {
    if (fd_ != STDIN_FILENO) ::close(fd_);
  }

  /// Returns data as soon as there are some.
  Result<Bytes> read(std::size_t most) {
    if (!wait_for_input()) return Bytes();
    return filled(most, [&](Bytes& piece) { return ::read(fd_, piece.data(), piece.size()); });
  }

  Result<Bytes> read_at(std::uint64_t offset, std::size_t most) const {
    return filled(most, [&](Bytes& piece) {
      return ::pread(fd_, piece.data(), piece.size(), static_cast<off_t>(offset));
    });
  }

  /// At first it waits a moment, so that a file in a pipe is read like the file itself.
  bool idle() {
    pollfd input{fd_, POLLIN, 0};
    if (::poll(&input, 1, 0) != 0) return false;
    constexpr int step_ms = 10;
    while (patience_ms_ > 0) {
      patience_ms_ -= step_ms;
      if (::poll(&input, 1, step_ms) != 0) return false;
    }
    return true;
  }

 private:
  Result<Bytes> filled(std::size_t most, const std::function<ssize_t(Bytes&)>& fill) const {
    Bytes piece(most);
    ssize_t count = 0;
    do {
      count = fill(piece);
    } while (count < 0 && errno == EINTR);
    if (count < 0) return system_error(errno, name_, "cannot be read");
    piece.resize(static_cast<std::size_t>(count));
    return piece;
  }

  /// Returns false if the reader of our output has closed it.
  bool wait_for_input() const {
    std::array<pollfd, 2> ends = {{{fd_, POLLIN, 0}, {STDOUT_FILENO, 0, 0}}};
    while (::poll(ends.data(), ends.size(), -1) < 0)
      if (errno != EINTR) return true;  // read() will report the error
    return ends[0].revents != 0 || (ends[1].revents & POLLERR) == 0;
  }

  std::string name_;
  int fd_, patience_ms_ = 100;
};

Result<OpenedFile> open_data_file(const std::string& path) {
  constexpr std::size_t file_piece = std::size_t{1} << 18, pipe_piece = std::size_t{1} << 16;
  const int fd =
      path == "-" ? STDIN_FILENO : ::open(path_in_any_case(path).c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return system_error(errno, path, "cannot be opened for reading");
  const auto reader = std::make_shared<PieceReader>(path == "-" ? "standard input" : path, fd);
  struct stat about = {};
  if (::fstat(fd, &about) != 0 || !S_ISREG(about.st_mode))
    return OpenedFile{0, [reader] { return reader->read(pipe_piece); },
                      [reader] { return reader->idle(); }};
  advise_sequential(fd);
  const auto size = static_cast<std::uint64_t>(about.st_size);
  const auto piece = static_cast<std::size_t>(std::clamp<std::uint64_t>(size, 4096, file_piece));
  return OpenedFile{.size = size,
                    .next = [reader, piece] { return reader->read(piece); },
                    .read_at = std::bind_front(&PieceReader::read_at, reader)};
}

}  // namespace

DataFiles plain_files() {
  return {.read = read_data_file,
          .list = list_folder,
          .open = open_data_file,
          .zone_offset_ms = zone_offset_ms};
}

}  // namespace signet
