// Text is UTF-8, unless a byte order mark or the user names another encoding. Nothing is guessed.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Converts a text that arrives in pieces to UTF-8 without a byte order mark (iconv).
///
/// Bytes that are invalid in the encoding stay invalid in the result. They matter only where the
/// text is used, and is_utf8() finds them there.
class TextDecoder {
 public:
  /// `encoding` holds for a text without a byte order mark; "" is UTF-8.
  explicit TextDecoder(std::string encoding = "") : encoding_(std::move(encoding)) {}

  /// An empty piece ends the text. Fails with Malformed for UTF-16 that nothing declares, and with
  /// Mismatch if the system lacks the encoding; all later calls then fail too.
  Status append(ByteView piece, std::string& text);
  /// The bytes of an ASCII character.
  std::size_t unit_bytes() const { return unit_bytes_; }

 private:
  Status begin();
  void convert(bool is_last, std::string& text);

  std::string encoding_;
  std::shared_ptr<void> converter_;  // null for UTF-8
  std::string rest_;                 // an incomplete character or mark
  std::size_t unit_bytes_ = 1;
  bool begun_ = false;
  Status status_;
};

/// A whole text that only its byte order mark declares, in UTF-8. Fails like TextDecoder.
Result<std::string> decoded_text(ByteView bytes);

/// True if this system can convert from the encoding with this name.
bool is_known_encoding(std::string_view name);
/// The same for people, after "allowed: ".
inline constexpr const char* kKnownEncodings =
    "a name that `iconv -l` lists, such as windows-1252 or utf-16le";

/// The error for a `text` of a log that is not valid in its `encoding` ("": UTF-8), with both
/// remedies. `what` is such as "the label".
Error invalid_text(std::string_view what, std::string_view text, const std::string& encoding);

/// The same error for a file whose encoding cannot be declared.
Error needing_utf8(Error error);

/// `text` without spaces and line breaks at its ends, including invisible ones and byte order
/// marks.
std::string_view trimmed(std::string_view text);

}  // namespace signet
