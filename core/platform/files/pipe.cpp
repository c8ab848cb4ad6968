#include "core/platform/files/pipe.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include "core/platform/system_error.hpp"

namespace signet {
namespace pipe_detail {

/// Waits until the input can be read; returns false if the reader of our output has closed it.
bool wait_for_input(int input) {
  std::array<pollfd, 2> ends = {{{input, POLLIN, 0}, {STDOUT_FILENO, 0, 0}}};
  while (::poll(ends.data(), ends.size(), -1) < 0)
    if (errno != EINTR) return true;  // read() will report the error
  return ends[0].revents != 0 || (ends[1].revents & POLLERR) == 0;
}

}  // namespace pipe_detail

Result<InputPipe> InputPipe::open(const std::string& path) {
  if (path == "-") return InputPipe("standard input", STDIN_FILENO);
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return system_error(errno, path, "cannot be opened for reading");
  return InputPipe(path, fd);
}

InputPipe::InputPipe(InputPipe&& other) noexcept
    : name_(std::move(other.name_)), fd_(std::exchange(other.fd_, -1)) {}

InputPipe::~InputPipe() {
  if (fd_ > STDIN_FILENO) ::close(fd_);
}

Result<Bytes> InputPipe::read() {
  constexpr std::size_t kPiece = std::size_t{1} << 18;
  if (!pipe_detail::wait_for_input(fd_)) return Bytes();
  Bytes piece(kPiece);
  ssize_t count = 0;
  do {
    count = ::read(fd_, piece.data(), piece.size());
  } while (count < 0 && errno == EINTR);
  if (count < 0) return system_error(errno, name_, "cannot be read");
  piece.resize(static_cast<std::size_t>(count));
  return piece;
}

Result<bool> write_to_reader(std::string_view text) {
  std::signal(SIGPIPE, SIG_IGN);  // a closed pipe should be an error, not end the process
  while (!text.empty()) {
    const ssize_t count = ::write(STDOUT_FILENO, text.data(), text.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0 && errno == EPIPE) return false;
    if (count < 0) return system_error(errno, "the standard output", "cannot be written");
    text.remove_prefix(static_cast<std::size_t>(count));
  }
  return true;
}

}  // namespace signet
