#include "core/platform/files/pipe.hpp"

#include <cerrno>
#include <csignal>

#include <unistd.h>

#include "core/platform/system_error.hpp"

namespace signet {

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
