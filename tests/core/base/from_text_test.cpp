#include "core/base/from_text.hpp"

#include <cstdint>

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("from_text takes only a whole number that fits its type", "[core][base]") {
  CHECK(from_text<int>("-010") == -10);
  CHECK(from_text<unsigned>("fF", 16) == 255U);
  CHECK(from_text<double>("2.5e2") == 250.0);
  for (const char* text : {"", " 1", "1 ", "+1", "-1", "1.0", "256"})
    CHECK_FALSE(from_text<std::uint8_t>(text).has_value());
}

TEST_CASE("take_from_text leaves the rest, or all if there is no number", "[core][base]") {
  std::string_view text = "1.5 days";
  CHECK(take_from_text<double>(text) == 1.5);
  CHECK(text == " days");
  text = "300 kB";
  CHECK_FALSE(take_from_text<std::uint8_t>(text).has_value());
  CHECK(text == "300 kB");
}

}  // namespace signet
