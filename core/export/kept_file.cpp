#include "core/export/kept_file.hpp"

#include <filesystem>
#include <system_error>
#include <tuple>

#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"

namespace signet {

Status replace_keeping(const std::string& path, const std::string& earlier,
                       const std::function<Status()>& replace) {
  // The old file gets a second name first, so that there is always a file at `path`. FAT does not
  // support that.
  std::error_code failed;
  std::filesystem::create_hard_link(path, earlier, failed);
  if (failed)
    if (auto renamed = rename_file(path, earlier); !renamed) return renamed;
  auto written = replace();
  if (!written) std::ignore = failed ? rename_file(earlier, path) : remove_file(earlier);
  return written;
}

}  // namespace signet
