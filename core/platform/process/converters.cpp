#include "core/platform/process/converters.hpp"

#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>

#include <fcntl.h>
#include <iconv.h>
#include <unistd.h>

#include "core/base/check.hpp"

namespace signet {
namespace converters_detail {

constexpr const char* kSearchPath = "GCONV_PATH";

std::optional<std::string> variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? std::optional<std::string>(value) : std::nullopt;
}

/// The C library reads its search path only once, when the first converter is opened.
void fix_search_path(const std::string& path) {
  const auto before = variable(kSearchPath);
  ::setenv(kSearchPath, path.c_str(), 1);
  iconv_t first = iconv_open("UTF-8", "ASCII");
  if (reinterpret_cast<std::intptr_t>(first) != -1) iconv_close(first);
  before ? ::setenv(kSearchPath, before->c_str(), 1) : ::unsetenv(kSearchPath);
}

}  // namespace converters_detail

std::string launcher_in_archive(const std::string& program) {
  const auto folder = converters_detail::variable(kConvertersVariable);
  return folder ? *folder + "/../../bin/" + program : "";
}

void use_converters_of_archive() {
  using namespace converters_detail;
  const auto folder = variable(kConvertersVariable);
  if (!folder) return;
  ::unsetenv(kConvertersVariable);
  if (!folder->contains(':')) return fix_search_path(*folder);
  // The C library splits the path at colons, but completes a relative one after that. If this
  // fails, the error for an encoding says that the system cannot convert it.
  const int here = ::open(".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (here < 0) return;
  if (::chdir(folder->c_str()) == 0) fix_search_path(".");
  SIGNET_CHECK(::fchdir(here) == 0, "the working folder is lost");
  ::close(here);
}

}  // namespace signet
