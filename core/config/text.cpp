#include "core/config/text.hpp"

#include <array>
#include <charconv>
#include <cmath>

#include "core/base/check.hpp"
#include "core/base/text.hpp"

namespace signet::config {

namespace text_detail {

constexpr std::size_t kColumns = 100;

std::string escaped(char c) {
  constexpr std::string_view hex = "0123456789abcdef";
  const auto byte = static_cast<unsigned char>(c);
  return std::string("\\u00") + hex[byte >> 4U] + hex[byte & 0xfU];
}

}  // namespace text_detail

std::string toml_text(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    if (is_control(c)) {
      out += text_detail::escaped(c);
    } else {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
  }
  return out + '"';
}

std::string toml_texts(std::span<const std::string> texts) {
  std::string out;
  for (const std::string& text : texts) out += (out.empty() ? "" : ", ") + toml_text(text);
  return "[" + out + "]";
}

std::string toml_sizes(std::span<const std::size_t> sizes) {
  std::string out;
  for (const std::size_t size : sizes) out += (out.empty() ? "" : ", ") + std::to_string(size);
  return "[" + out + "]";
}

std::string toml_number(double value) {
  SIGNET_CHECK(std::isfinite(value), "only finite numbers are ever written");
  const double size = std::fabs(value);
  // Without an exponent for common magnitudes: 0.0003 instead of 3e-04.
  const bool plain = size == 0 || (size >= 1e-6 && size < 1e15);
  const auto format = plain ? std::chars_format::fixed : std::chars_format::scientific;
  std::array<char, 40> digits{};
  const auto [end, error] =
      std::to_chars(digits.data(), digits.data() + digits.size(), value, format);
  SIGNET_CHECK(error == std::errc(), "40 characters hold every shortest double");
  const std::string text(digits.data(), end);
  // "-0" would be parsed as an integer, without its sign.
  return text == "-0" ? "-0.0" : text;
}

std::string join(std::span<const std::string> words) {
  std::string out;
  for (const auto& word : words) out += (out.empty() ? "" : ", ") + word;
  return out;
}

void append_comment(std::string& out, std::string_view text) {
  std::string line = "#";
  while (!text.empty()) {
    const auto space = text.find(' ');
    const auto word = text.substr(0, space);
    text.remove_prefix(space == std::string_view::npos ? text.size() : space + 1);
    if (line.size() + 1 + word.size() > text_detail::kColumns) {
      out += line + "\n";
      line = "#";
    }
    line += " " + std::string(word);
  }
  out += line + "\n";
}

}  // namespace signet::config
