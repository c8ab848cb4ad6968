#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"

namespace signet {

/// The text of a file as UTF-8. Converts UTF-16, as some spreadsheets save it, which is detected by
/// the byte order mark or by zero bytes between ASCII characters.
class FileText {
 public:
  /// `bytes` must outlive the object.
  explicit FileText(ByteView bytes);
  FileText(const FileText&) = delete;
  FileText& operator=(const FileText&) = delete;

  /// Without a byte order mark.
  std::string_view text() const { return text_; }
  bool was_utf16() const { return !converted_.empty(); }

 private:
  std::string converted_;
  std::string_view text_;
};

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
