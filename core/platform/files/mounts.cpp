#include "core/platform/files/mounts.hpp"

#include <sstream>

#include "core/base/from_text.hpp"

namespace signet {
namespace mounts_detail {

/// The kernel writes spaces and other separators in octal, as in "\040".
std::string unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool may_escape = text[at] == '\\' && at + 3 < text.size();
    const auto code = may_escape ? from_text<unsigned>(text.substr(at + 1, 3), 8) : std::nullopt;
    plain += code ? static_cast<char>(*code) : text[at];
    at += code ? 3 : 0;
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
