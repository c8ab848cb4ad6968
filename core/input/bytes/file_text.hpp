#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"

namespace signet {

/// Converts a text that arrives in pieces to UTF-8 without a byte order mark. UTF-16, as some
/// spreadsheets save it, is detected in the first piece: by its mark, or by zero bytes between
/// ASCII characters.
class TextDecoder {
 public:
  void append(ByteView piece, std::string& text);
  bool is_utf16() const { return low_byte_.has_value(); }

 private:
  bool begun_ = false;
  std::optional<std::size_t> low_byte_;  // its position in a unit of UTF-16
  std::string rest_;                     // an incomplete character
};

/// `text` without spaces and line breaks at its ends, including invisible ones and byte order
/// marks.
std::string_view trimmed(std::string_view text);

/// An 8-bit encoding of programs without Unicode.
struct CodePage;

bool is_utf8(std::string_view text);

/// The encoding in which `texts` contain all of `wanted`. If none or several do, the usual one of
/// Western Europe. Null if all texts are UTF-8.
const CodePage* find_code_page(const std::vector<std::string_view>& texts,
                               const std::vector<std::string>& wanted);

std::string_view name_of(const CodePage& page);

/// `text` as UTF-8. Does not change it if `page` is null or the text is already UTF-8.
std::string to_utf8(std::string_view text, const CodePage* page);

}  // namespace signet
