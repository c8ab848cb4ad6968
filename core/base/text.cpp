#include "core/base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>

#include "core/base/check.hpp"

namespace signet {
namespace text_detail {

/// The bytes of the UTF-8 character with which `text` begins; 0 if there is none.
std::size_t character_bytes(std::string_view text) {
  const auto first = static_cast<unsigned char>(text[0]);
  if (first < 0x80) return 1;
  const std::size_t length = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  if (first < 0xC2 || length > text.size() ||
      !std::ranges::all_of(text.substr(1, length - 1), continues_character))
    return 0;
  // These are longer forms than necessary, surrogates, and characters beyond U+10FFFF.
  const int two = first << 8 | static_cast<unsigned char>(text[1]);
  const bool is_invalid = (two >= 0xE080 && two < 0xE0A0) || (two >= 0xEDA0 && two < 0xEE00) ||
                          (two >= 0xF080 && two < 0xF090) || two >= 0xF490;
  return is_invalid ? 0 : length;
}

}  // namespace text_detail

bool is_control(char c) {
  const auto byte = static_cast<unsigned char>(c);
  return byte < 0x20 || byte == 0x7f;
}

bool continues_character(char c) {
  return (static_cast<unsigned char>(c) & 0xc0U) == 0x80U;
}

bool is_ascii(std::string_view text) {
  constexpr std::size_t word = sizeof(std::uint64_t);
  std::uint64_t bits = 0;
  for (; text.size() >= word; text.remove_prefix(word)) {
    std::uint64_t bytes = 0;
    std::memcpy(&bytes, text.data(), word);
    bits |= bytes;
  }
  for (const char byte : text) bits |= static_cast<unsigned char>(byte);
  return (bits & 0x8080'8080'8080'8080U) == 0;
}

bool is_utf8(std::string_view text) {
  if (is_ascii(text)) return true;
  for (std::size_t bytes = 1; bytes > 0 && !text.empty(); text.remove_prefix(bytes))
    bytes = text_detail::character_bytes(text);
  return text.empty();
}

std::string as_utf8(std::string_view text, std::string_view replacement) {
  std::string valid;
  while (!text.empty()) {
    const std::size_t bytes = text_detail::character_bytes(text);
    valid += bytes > 0 ? text.substr(0, bytes) : replacement;
    text.remove_prefix(std::max<std::size_t>(bytes, 1));
  }
  return valid;
}

std::string_view first_characters(std::string_view text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) return text;
  std::size_t end = bytes_max;
  while (end > 0 && continues_character(text[end])) --end;
  return text.substr(0, end);
}

std::string printable(std::string_view text, std::size_t bytes_max) {
  std::string line = as_utf8(first_characters(text, bytes_max), "?");
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (is_control(line[i])) line[i] = '?';
    // U+0080 to U+009F are control characters as well.
    const auto next = static_cast<unsigned char>(i + 1 < line.size() ? line[i + 1] : '\0');
    if (line[i] == '\xc2' && next >= 0x80 && next < 0xa0) line[i] = line[i + 1] = '?';
  }
  return line.size() < text.size() ? line + "..." : line;
}

std::string quoted_text(std::string_view text) {
  return "'" + printable(text) + "'";
}

std::string counted(std::uint64_t count, std::string_view noun) {
  return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

std::string with_commas(std::uint64_t number) {
  std::string text = std::to_string(number);
  for (std::size_t at = text.size(); at > 3;) text.insert(at -= 3, ",");
  return text;
}

std::string list_text(std::span<const std::string> items, std::size_t shown, std::uint64_t count) {
  shown = std::min(shown, items.size());
  count = std::max<std::uint64_t>(count, items.size());
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) text += (i == 0 ? "" : ", ") + items[i];
  return count > shown ? text + " and " + std::to_string(count - shown) + " more" : text;
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  SIGNET_CHECK(!from.empty(), "an empty text occurs everywhere");
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

std::size_t text_width(std::string_view text) {
  return text.size() - static_cast<std::size_t>(std::ranges::count_if(text, continues_character));
}

std::vector<std::string> table_lines(std::span<const std::vector<std::string>> rows) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i)
      widths[i] = std::max(widths[i], text_width(row[i]));
  }
  std::vector<std::string> lines;
  for (const auto& row : rows) {
    std::string& line = lines.emplace_back();
    for (std::size_t i = 0; i < row.size(); ++i)
      line += row[i] + std::string(widths[i] - text_width(row[i]) + 2, ' ');
    line.erase(line.find_last_not_of(' ') + 1);
  }
  return lines;
}

}  // namespace signet
