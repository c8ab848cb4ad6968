#include "cli/wrapping.hpp"

#include <algorithm>
#include <sstream>

#include "core/base/text.hpp"

namespace signet {
namespace {

/// The words of `text`. Those that belong together are joined, as far as they fit into `width`.
std::vector<std::string> unbroken_parts(const std::string& text, std::size_t width) {
  std::vector<std::string> parts;
  std::istringstream words(text);
  bool is_in_command = false;
  for (std::string word; words >> word;) {
    const bool continues = !parts.empty() && (is_in_command || word.starts_with('%'));
    if (continues && text_width(parts.back()) + text_width(word) < width) {
      parts.back() += " ";
    } else {
      parts.emplace_back();
    }
    for (const char byte : word) {
      if (text_width(parts.back() + byte) > width) parts.emplace_back();
      parts.back() += byte;
    }
    if (std::ranges::count(word, '`') % 2 == 1) is_in_command = !is_in_command;
  }
  return parts;
}

}  // namespace

std::vector<std::string> wrapped(const std::string& text, std::size_t width) {
  if (text_width(text) <= width) return {text};
  std::vector<std::string> lines{""};
  for (const std::string& part : unbroken_parts(text, width)) {
    if (lines.back().empty())
      lines.back() = part;
    else if (text_width(lines.back()) + text_width(part) < width)
      lines.back() += " " + part;
    else
      lines.push_back(part);
  }
  return lines;
}

std::string wrapped_lines(const std::string& lines, std::size_t width) {
  std::istringstream given(lines);
  std::string text;
  for (std::string line; std::getline(given, line);)
    for (const std::string& part : wrapped(line, width)) text += part + "\n";
  return text;
}

}  // namespace signet
