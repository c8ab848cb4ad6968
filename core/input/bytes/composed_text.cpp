#include "core/input/bytes/composed_text.hpp"

#include <vector>

#include <utf8proc.h>

#include "core/base/text.hpp"

namespace signet {

// Not the normal form NFC, which would also replace single characters, such as the sign for ohm.
std::string composed(std::string_view text) {
  if (is_ascii(text)) return std::string(text);
  std::vector<utf8proc_int32_t> letters(text.size() + 1);  // The result ends with a zero.
  const auto count =
      utf8proc_decompose(reinterpret_cast<const utf8proc_uint8_t*>(text.data()), std::ssize(text),
                         letters.data(), std::ssize(text), utf8proc_option_t{});
  if (count < 0) return std::string(text);
  const auto size = utf8proc_reencode(
      letters.data(), count, static_cast<utf8proc_option_t>(UTF8PROC_COMPOSE | UTF8PROC_STABLE));
  return {reinterpret_cast<const char*>(letters.data()), static_cast<std::size_t>(size)};
}

}  // namespace signet
