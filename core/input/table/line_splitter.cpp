#include "core/input/table/line_splitter.hpp"

#include <algorithm>
#include <utility>

#include "core/input/table/header.hpp"

namespace signet {

Result<std::string> LineSplitter::add(std::string_view bytes) {
  std::string text, lines;
  if (auto decoded = decoder_.append(view_bytes(bytes), text); !decoded) return decoded.error();
  lines.reserve(line_.size() + text.size());
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view::iterator end =
        std::ranges::find_if(rest, [](char c) { return c == '\n' || c == '\r' || c == '\0'; });
    const auto length = static_cast<std::size_t>(end - rest.begin());
    const std::size_t room = kLineBytesMax - line_.size();
    line_ += rest.substr(0, std::min(length, room));
    if (length > room && !std::exchange(too_long_, true)) ++dropped_;
    after_return_ = after_return_ && length == 0;
    if (end == rest.end()) break;
    rest.remove_prefix(length + 1);
    if (*end == '\0' || (std::exchange(after_return_, *end == '\r') && *end == '\n')) continue;
    lines.append(too_long_ ? std::string_view() : line_).push_back('\n');
    line_.clear();
    too_long_ = false;
  }
  return lines;
}

bool is_heading(std::string_view line) {
  if (line.ends_with('\n')) line.remove_suffix(1);
  if (line.empty() || line[0] == '{' || line.contains(" {\"") || (line[0] >= '0' && line[0] <= '9'))
    return false;
  const std::string_view separators =
      line.find_first_of(",;\t") == std::string_view::npos ? " " : ",;\t";
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t end = std::min(line.find_first_of(separators, at), line.size());
    std::string_view cell = trimmed(line.substr(at, end - at));
    if (cell.size() > 1 && cell.starts_with('"') && cell.ends_with('"'))
      cell = cell.substr(1, cell.size() - 2);
    if (!cell.empty() && is_value(cell)) return false;
    at = end + 1;
  }
  return true;
}

}  // namespace signet
