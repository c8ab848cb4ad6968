// Numbers as programs write them, in every locale. Those of tables have more forms; see
// core/input/table/csv_number.hpp.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace signet {

/// Removes the number with which `text` begins. None, with `text` unchanged, if it has no number
/// that fits the type. Integers may have a `base`.
template <typename Number, typename... Base>
std::optional<Number> take_from_text(std::string_view& text, Base... base) {
  Number number{};
  const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), number, base...);
  if (code != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return number;
}

/// The same for a text that has nothing but the number.
template <typename Number, typename... Base>
std::optional<Number> from_text(std::string_view text, Base... base) {
  const auto number = take_from_text<Number>(text, base...);
  return text.empty() ? number : std::nullopt;
}

}  // namespace signet
