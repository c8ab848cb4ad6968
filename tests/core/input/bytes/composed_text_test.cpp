#include "core/input/bytes/composed_text.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace composed_text_test {

TEST_CASE("letters and combining marks become one character", "[data]") {
  CHECK(composed("Tu\u0308r") == "T\u00FCr");
  CHECK(composed("A\u030Angstro\u0308m") == "\u00C5ngstr\u00F6m");
  CHECK(composed("Vie\u0323\u0302t") == "Vi\u1EC7t");                         // two marks
  CHECK(composed("\u0438\u0306") == "\u0439");                                // Russian
  CHECK(composed("\u304B\u3099") == "\u304C");                                // Japanese
  CHECK(composed("\u1112\u1161\u11AB\u1100\u1173\u11AF") == "\uD55C\uAE00");  // Korean
  CHECK(composed("\u0627\u0653") == "\u0622");                                // Arabic
  CHECK(composed("\u0B95\u0BC6\u0BBE") == "\u0B95\u0BCA");                    // Tamil
}

TEST_CASE("other text is not changed", "[data]") {
  for (const std::string text : {"", "plain", "T\u00FCr", "b\u0308", "\U0001F431 cat", "T\xFCr"})
    CHECK(composed(text) == text);
  // Unicode's normal form would replace the sign for ohm, and split the Hindi letter.
  for (const std::string text : {"k\u2126", "\u095B"}) CHECK(composed(text) == text);
}

}  // namespace composed_text_test
}  // namespace signet
