#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace signet {

/// Parses all of `text` as a number; none if it is something else.
template <typename T>
std::optional<T> number_in(std::string_view text) {
  T value{};
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, value);
  if (error != std::errc{} || stop != end) return std::nullopt;
  return value;
}

}  // namespace signet
