#include "core/input/bytes/composed_text.hpp"

#include "core/input/bytes/file_text.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace composed_text_test {

TEST_CASE("UTF-8 has no surrogates, and no longer forms than necessary", "[data]") {
  for (const char* text :
       {"\xE0\xA0\x80", "\xED\x9F\xBF", "\xEE\x80\x80", "\xF0\x90\x80\x80", "\xF4\x8F\xBF\xBF"})
    CHECK(is_utf8(text));
  for (const char* text :
       {"\xE0\x9F\xBF", "\xED\xA0\x80", "\xED\xBF\xBF", "\xF0\x8F\xBF\xBF", "\xF4\x90\x80\x80"})
    CHECK_FALSE(is_utf8(text));
}

TEST_CASE("letters and combining marks become one character", "[data]") {
  CHECK(composed("Tu\u0308r") == "T\u00FCr");
  CHECK(composed("A\u030Angstro\u0308m") == "\u00C5ngstr\u00F6m");
  CHECK(composed("Vie\u0323\u0302t") == "Vi\u1EC7t");                         // two marks
  CHECK(composed("\u0438\u0306") == "\u0439");                                // Russian
  CHECK(composed("\u304B\u3099") == "\u304C");                                // Japanese
  CHECK(composed("\u1112\u1161\u11AB\u1100\u1173\u11AF") == "\uD55C\uAE00");  // Korean
}

TEST_CASE("other text is not changed", "[data]") {
  for (const std::string text : {"", "plain", "T\u00FCr", "b\u0308", "\U0001F431 cat", "T\xFCr"})
    CHECK(composed(text) == text);
}

}  // namespace composed_text_test
}  // namespace signet
