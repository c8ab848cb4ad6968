#include "core/input/bytes/file_text.hpp"

#include <vector>

#include "core/base/text.hpp"
#include "tests/support/catch.hpp"

namespace signet::file_text_test {

using std::string_literals::operator""s;

/// The text, with "?" for invalid bytes, or the error.
std::string decoded(const std::string& bytes, const std::string& encoding, std::size_t piece) {
  TextDecoder decoder(encoding);
  std::string text;
  for (std::size_t at = 0; at < bytes.size() + piece; at += piece) {
    const std::string part = bytes.substr(std::min(at, bytes.size()), piece);
    if (auto added = decoder.append(view_bytes(part), text); !added) return added.error().message;
  }
  return as_utf8(text, "?");
}

struct Case {
  std::string bytes, encoding, text;
};

void check_in_any_pieces(const std::vector<Case>& cases) {
  for (const auto& [bytes, encoding, text] : cases)
    for (const std::size_t piece : {1U, 2U, 3U, 1U << 20}) {
      CAPTURE(encoding, piece);
      CHECK(decoded(bytes, encoding, piece) == text);
    }
}

TEST_CASE("text is converted from the encoding that is named", "[input][encoding]") {
  check_in_any_pieces({{"Tür", "", "Tür"},
                       {"T\xFCr \x80", "windows-1252", "Tür €"},
                       {"T\x9Fr", "macintosh", "Tür"},
                       {"\xCE\xC1\xD3\xCF\xD3", "KOI8-R", "насос"},
                       {"\x95\x5C,\x8E\xA6", "cp932", "表,示"},
                       {"\x1B$BI=\x1B(B,", "iso-2022-jp", "表,"},
                       {"\xF9\xEC", "windows-1255", "\u05E9\u05DC"},  // A vowel might follow.
                       {"a\0\x3D\xD8\x31\xDC"s, "utf-16le", "a\U0001F431"}});
  std::string euros;
  for (int i = 0; i < 20'000; ++i) euros += "€";
  CHECK((decoded(std::string(20'000, '\x80'), "windows-1252", 1U << 20) == euros));
}

TEST_CASE("a byte order mark overrides the named encoding", "[input][encoding]") {
  for (const std::string named : {"", "koi8-r"})
    check_in_any_pieces({{"\xEF\xBB\xBFTür", named, "Tür"},
                         {"\xFF\xFET\0\xFC\0"s, named, "Tü"},
                         {"\xFE\xFF\0T\0\xFC"s, named, "Tü"},
                         {"\xFF\xFE\0\0\xFC\0\0\0"s, named, "ü"},
                         {"\0\0\xFE\xFF\0\0\0\xFC"s, named, "ü"},
                         {"\xFF\xFE", named, ""}});
}

TEST_CASE("invalid bytes stay invalid, and do not spoil the text after them", "[input][encoding]") {
  check_in_any_pieces({{"T\xFCr,1", "", "T?r,1"},
                       {"T\xFCr,1", "utf-8", "T?r,1"},
                       {"\x81,\xFC", "windows-1252", "?,ü"},
                       {"\x95,1", "cp932", "?,1"},
                       {"\x3D\xD8,\0"s + "1\0"s, "utf-16le", "?,1"}});
}

TEST_CASE("the zeros of UTF-16 are an error, but not those of a power cut", "[input][encoding]") {
  const std::string russian = "\x3D\x04\x30\x04\n\0"s + "1\0.\0"s + "5\0\n\0"s;
  for (const std::string& wide : {"t\0i\0m\0e\0"s, "\0t\0i\0m\0e"s, russian})
    for (const std::string named : {"", "windows-1252"})
      CHECK(decoded(wide, named, 64).starts_with("the text has the zero bytes of UTF-16"));
  for (const std::string& text : {std::string(9, '\0') + "a\n", "a,b\n"s + std::string(9, '\0')})
    CHECK(decoded(text, "", 64) == text);
}

TEST_CASE("an encoding is a name of iconv, without options", "[input][encoding]") {
  CHECK(is_known_encoding("Latin1"));
  for (const std::string& name : {""s, "windows-9"s, "latin1//IGNORE"s, "latin1\0x"s})
    CHECK_FALSE(is_known_encoding(name));
  CHECK(decoded("a", "windows-9", 1)
            .starts_with("this system cannot convert from the encoding 'windows-9'"));
}

}  // namespace signet::file_text_test
