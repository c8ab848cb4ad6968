#include "core/base/text.hpp"

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("an invalid byte is found at any place of a text", "[core][base]") {
  for (std::size_t length = 1; length <= 25; ++length)
    for (std::size_t at = 0; at < length; ++at) {
      std::string text(length, '\x7F');
      CHECK(is_ascii(text));
      text[at] = '\x80';
      CHECK_FALSE(is_ascii(text));
      CHECK_FALSE(is_utf8(text));
    }
}

TEST_CASE("UTF-8 has no surrogates, and no longer forms than necessary", "[core][base]") {
  for (const char* text : {"", "a\xC2\x80", "\xE0\xA0\x80", "\xED\x9F\xBF", "\xEE\x80\x80",
                           "\xF0\x90\x80\x80", "\xF4\x8F\xBF\xBF"})
    CHECK(is_utf8(text));
  for (const char* text :
       {"a\x80", "\xC1\xBF", "\xE2\x82", "\xE0\x9F\xBF", "\xED\xA0\x80", "\xED\xBF\xBF",
        "\xF0\x8F\xBF\xBF", "\xF4\x90\x80\x80", "\xFF\x80\x80\x80"})
    CHECK_FALSE(is_utf8(text));
  CHECK(as_utf8("T\xFCr \xE2\x82 Tür", "<>") == "T<>r <><> Tür");
  CHECK(printable("T\xFCr \x9B") == "T?r ?");
}

TEST_CASE("printable hides control characters", "[core][base]") {
  CHECK(printable("one\ntwo\x1b[2J") == "one?two?[2J");
  CHECK(printable("\xc2\x9b"
                  "2J \xc3\xa9") == "??2J \xc3\xa9");
  CHECK(quoted_text("a") == "'a'");
}

TEST_CASE("a long text is cut between UTF-8 characters", "[core][base]") {
  for (const std::string character : {"x", "µ", "€", "😀"})
    for (std::size_t shift = 0; shift < 4; ++shift) {
      std::string fitting(shift, '-');
      while (fitting.size() + character.size() <= 100) fitting += character;
      CHECK(quoted_text(fitting) == "'" + fitting + "'");
      CHECK(quoted_text(fitting + character) == "'" + fitting + "...'");
    }
}

TEST_CASE("only a count of one has the singular", "[core][base]") {
  CHECK(counted(0, "agent") == "0 agents");
  CHECK(counted(1, "agent") == "1 agent");
  CHECK(counted(21, "more vote") == "21 more votes");
}

TEST_CASE("a long number has a comma before each group of three digits", "[core][base]") {
  CHECK(with_commas(0) == "0");
  CHECK(with_commas(999) == "999");
  CHECK(with_commas(3240) == "3,240");
  CHECK(with_commas(100'000'000) == "100,000,000");
}

TEST_CASE("a list counts the items that it does not show", "[core][base]") {
  const std::vector<std::string> items{"a", "b", "c"};
  CHECK(list_text(items, 3) == "a, b, c");
  CHECK(list_text(items, 2) == "a, b and 1 more");
  CHECK(list_text(items, 5, 10) == "a, b, c and 7 more");
  CHECK(list_text({}, 5).empty());
}

TEST_CASE("the columns of a table are aligned by characters, not bytes", "[core][base]") {
  const std::vector<std::vector<std::string>> rows{
      {"größe", "1", ""}, {"x", "22", "left out"}, {"more"}};
  CHECK(table_lines(rows) == std::vector<std::string>{"größe  1", "x      22  left out", "more"});
}

}  // namespace signet
