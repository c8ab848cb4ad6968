#include "core/platform/terminal.hpp"

#include <cstdlib>
#include <string_view>

#include <sys/ioctl.h>
#include <unistd.h>

#include "core/base/from_text.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

bool stdout_is_terminal() {
  return ::isatty(STDOUT_FILENO) == 1;
}
bool stderr_is_terminal() {
  return ::isatty(STDERR_FILENO) == 1;
}

bool wants_colour() {
  return environment_variable("NO_COLOR").empty();
}

std::size_t terminal_columns() {
  for (const int fd : {STDOUT_FILENO, STDERR_FILENO}) {
    winsize size = {};
    if (::ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 0) return size.ws_col;
  }
  constexpr std::size_t kCustomary = 80;
  const char* set = std::getenv("COLUMNS");
  if (set == nullptr) return kCustomary;
  const std::size_t columns = from_text<std::size_t>(set).value_or(0);
  return columns > 0 ? columns : kCustomary;
}

}  // namespace signet
