#include "core/config/document.hpp"

#include "tests/support/catch.hpp"

namespace signet::config {

TEST_CASE("a key with too many dotted parts is refused", "[core][config]") {
  std::string key;
  for (int i = 0; i < 50'000; ++i) key += "k.'k' . ";
  for (const std::string& line : {key + "k = 1", "[" + key + "k]", "t = { " + key + "k = 1 }"}) {
    const auto read = config::parse_document("# .\n" + line, "a.toml");
    REQUIRE_FALSE(read);
    CHECK(read.error().message.starts_with("a.toml:2: a key has more than 16 dotted parts"));
  }
}

TEST_CASE("parse_document keeps the order and the lines of the file", "[core][config]") {
  const auto document = parse_document(
      "b = 1\n"
      "a = [\n"
      "  \"x\",\n"
      "  2.5,\n"
      "]\n"
      "[t]\n"
      "u.v = true\n"
      "[[list]]\n"
      "when = 1979-05-27\n"
      "[[list]]\n",
      "test.toml");
  REQUIRE(document);
  REQUIRE(document->size() == 4);
  const auto& first = document->at(0);
  CHECK(first.key == "b");
  CHECK(first.line == 1);
  CHECK(std::get<std::int64_t>(first.value.data) == 1);
  const auto& list = std::get<List>(document->at(1).value.data);
  REQUIRE(list.size() == 2);
  CHECK(list[0].line == 3);
  CHECK(list[1].line == 4);
  CHECK(std::get<double>(list[1].data) == 2.5);
  const auto& nested = std::get<Table>(document->at(2).value.data);
  CHECK(nested.at(0).key == "u");
  CHECK(nested.at(0).line == 7);
  const auto& tables = std::get<List>(document->at(3).value.data);
  REQUIRE(tables.size() == 2);
  CHECK(tables[0].line == 8);
  CHECK(tables[1].line == 10);
  CHECK(std::holds_alternative<DateTime>(std::get<Table>(tables[0].data).at(0).value.data));
}

TEST_CASE("a syntax error names file, line and column", "[core][config]") {
  const auto document = parse_document("a = 1\nb = = 2\n", "jobs/x.toml");
  REQUIRE_FALSE(document);
  CHECK(document.error().kind == ErrorKind::Malformed);
  CHECK(document.error().message.rfind("jobs/x.toml:2:5: TOML syntax: ", 0) == 0);
  CHECK(document.error().message.find('\n') == std::string::npos);
}

TEST_CASE("a repeated key is a syntax error", "[core][config]") {
  const auto document = parse_document("a = 1\na = 2\n", "x.toml");
  REQUIRE_FALSE(document);
  CHECK(document.error().message.rfind("x.toml:2:", 0) == 0);
}

TEST_CASE("bytes that are no UTF-8 and endless nesting are errors, not crashes", "[core][config]") {
  CHECK_FALSE(parse_document("a = \"\xff\xfe\"\n", "x.toml"));
  CHECK_FALSE(parse_document("a = " + std::string(100000, '['), "x.toml"));
  CHECK_FALSE(parse_document(std::string("a = \0", 5), "x.toml"));
}

TEST_CASE("Windows line ends and a byte order mark change nothing", "[core][config]") {
  const auto document = parse_document(
      "\xef\xbb\xbf"
      "a = 1\r\nb = 2\r\n",
      "x.toml");
  REQUIRE(document);
  REQUIRE(document->size() == 2);
  CHECK(document->at(1).line == 2);
}

namespace document_test {

constexpr std::string_view kPlain = "# pump\nname = \"a # b\"\n[t]\nx = '\\'\ny = 2\n";

std::string in_utf16(std::string_view text, bool little) {
  std::string bytes = little ? "\xff\xfe" : "\xfe\xff";
  for (const char c : text) {
    if (!little) bytes += '\0';
    bytes += c;
    if (little) bytes += '\0';
  }
  return bytes;
}

std::string replaced(std::string text, std::string_view what, std::string_view by) {
  for (std::size_t at = 0; (at = text.find(what, at)) != std::string::npos; at += by.size())
    text.replace(at, what.size(), by);
  return text;
}

void check_plain(const std::string& bytes) {
  const auto document = parse_document(bytes, "x.toml");
  if (!document) FAIL(document.error().message);
  REQUIRE(document->size() == 2);
  CHECK(std::get<std::string>(document->at(0).value.data) == "a # b");
  const auto& table = std::get<Table>(document->at(1).value.data);
  REQUIRE(table.size() == 2);
  CHECK(std::get<std::string>(table[0].value.data) == "\\");
  CHECK(table[1].line == 5);
}

}  // namespace document_test

TEST_CASE("files are read in all encodings that editors use", "[core][config]") {
  using namespace document_test;
  const std::string plain(kPlain);
  check_plain(plain);
  check_plain(in_utf16(plain, true));
  check_plain(in_utf16(plain, false));
  check_plain(replaced(plain, "\n", "\r"));
  check_plain(replaced(plain, "\n", "\r\n"));
  // A comment in a code page of Windows, and spaces from a web page.
  check_plain(replaced(plain, "pump",
                       "K\xfc"
                       "che \"'"));
  check_plain(replaced(plain, " = ", "\xc2\xa0= "));
}

TEST_CASE("the content of strings is not changed", "[core][config]") {
  const auto document = parse_document(
      "a = \"1\xc2\xa0kg \\\" #\xc2\xa0\"\nb = '''\n#\xc2\xa0\n'''\nc = \"\"\"\n\"\xc2\xa0\"\"\"\n",
      "x.toml");
  REQUIRE(document);
  CHECK(std::get<std::string>(document->at(0).value.data) == "1\xc2\xa0kg \" #\xc2\xa0");
  CHECK(std::get<std::string>(document->at(1).value.data) == "#\xc2\xa0\n");
  CHECK(std::get<std::string>(document->at(2).value.data) == "\"\xc2\xa0");
}

TEST_CASE("a value that is no UTF-8 is refused with the remedy", "[core][config]") {
  const auto document = parse_document(
      "a = 1\nb = \"K\xfc"
      "che\"\n",
      "x.toml");
  REQUIRE_FALSE(document);
  CHECK(document.error().message.rfind("x.toml:2:", 0) == 0);
  CHECK(document.error().message.ends_with("save the file as UTF-8"));
  const auto wide = parse_document(document_test::in_utf16("a = 1\n", true).substr(2), "x.toml");
  REQUIRE_FALSE(wide);
  CHECK(wide.error().message ==
        "x.toml:1: the text has the zero bytes of UTF-16, but no byte order mark; save the file as "
        "UTF-8");
}

TEST_CASE("kind_name has a name with its article for every kind", "[core][config]") {
  CHECK(kind_name(Value{true}) == "a boolean");
  CHECK(kind_name(Value{std::int64_t{1}}) == "an integer");
  CHECK(kind_name(Value{1.5}) == "a float");
  CHECK(kind_name(Value{std::string()}) == "a string");
  CHECK(kind_name(Value{DateTime{}}) == "a date or time");
  CHECK(kind_name(Value{List{}}) == "a list");
  CHECK(kind_name(Value{Table{}}) == "a table");
}

}  // namespace signet::config
