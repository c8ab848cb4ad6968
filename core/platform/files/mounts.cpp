#include "core/platform/files/mounts.hpp"

#include <charconv>
#include <sstream>

namespace signet {
namespace mounts_detail {

/// The kernel writes spaces and other separators in octal, as in "\040".
std::string unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    unsigned code = 0;
    const char* digits = text.data() + at + 1;
    const bool escaped = text[at] == '\\' && at + 3 < text.size() &&
                         std::from_chars(digits, digits + 3, code, 8).ptr == digits + 3;
    plain += escaped ? static_cast<char>(code) : text[at];
    at += escaped ? 3 : 0;
  }
  return plain;
}

}  // namespace mounts_detail

std::vector<Mount> parse_mounts(std::string_view mountinfo) {
  using mounts_detail::unescaped;
  std::vector<Mount> mounts;
  std::istringstream lines{std::string(mountinfo)};
  for (std::string line; std::getline(lines, line);) {
    const std::size_t dash = line.find(" - ");
    if (dash == std::string::npos) continue;
    std::string skipped, root, point, type;
    std::istringstream(line) >> skipped >> skipped >> skipped >> root >> point;
    std::istringstream(line.substr(dash + 3)) >> type;
    mounts.push_back({unescaped(root), unescaped(point), type, {}});
    std::istringstream options(line.substr(line.rfind(' ') + 1));
    for (std::string option; std::getline(options, option, ',');)
      mounts.back().options.push_back(unescaped(option));
  }
  return mounts;
}

}  // namespace signet
