#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace signet {

/// `text` as one word of a suggested command.
inline std::string shell_word(std::string_view text) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '+' && c <= ':') || c == '_';
  };
  if (!text.empty() && std::ranges::all_of(text, is_plain)) return std::string(text);
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? "'\\''" : std::string(1, c);
  return word + "'";
}

/// A board's name for `signet label` and `signet alarms`. They remove the space that keeps it from
/// being taken for an option.
inline std::string name_word(const std::string& name) {
  return shell_word(name.starts_with('-') ? " " + name : name);
}

}  // namespace signet
