#include "core/base/json.hpp"

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("JSON keeps the order of its keys, and invalid UTF-8 is replaced", "[base]") {
  CHECK(print_json(parse_json(R"({"b": [1, null], "a": 0.5})")) == R"({"b":[1,null],"a":0.5})");
  CHECK(print_json(parse_json("[1]"), 2) == "[\n  1\n]");
  CHECK(print_json("a\xff") == "\"a\xef\xbf\xbd\"");
}

TEST_CASE("invalid JSON has no type", "[base]") {
  for (const char* text : {"", "{", "]]", "[1] 2", "\"\\"}) {
    CHECK(parse_json(text).is_discarded());
    CHECK_FALSE(is_json(text));
  }
}

TEST_CASE("JSON that is nested too deeply is refused, and brackets in texts do not count",
          "[base]") {
  const auto nested = [](std::size_t depth) {
    return R"({"a\\":)" + std::string(depth - 1, '[') + std::string(depth - 1, ']') + R"(,"b":1})";
  };
  CHECK(parse_json(nested(kJsonNestingMax)).is_object());
  CHECK(parse_json(nested(kJsonNestingMax + 1)).is_discarded());
  CHECK(parse_json(nested(200'000)).is_discarded());
  CHECK(is_json(nested(200'000)));
  CHECK(parse_json(R"("\")" + std::string(100, '[') + '"').is_string());
}

}  // namespace signet
