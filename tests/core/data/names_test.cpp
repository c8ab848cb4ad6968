#include "core/data/names.hpp"

#include "tests/core/data/data_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("order_of returns the position of each name", "[core][data]") {
  const auto order = order_of({"b", "c", "a"}, {"a", "b", "c"}, "columns");
  REQUIRE(order);
  CHECK(*order == std::vector<std::size_t>{1, 2, 0});
}

TEST_CASE("order_of names both lists and their difference", "[core][data]") {
  test::check_fails(order_of({"a", "b"}, {"a", "c"}, "columns"), ErrorKind::Mismatch,
                    {"the columns here are 'a', 'c'", "the expected columns are 'a', 'b'",
                     "missing here: 'b'", "only here: 'c'"});
  test::check_fails(order_of({"a"}, {"a", "c"}, "columns"), ErrorKind::Mismatch,
                    {"only here: 'c'"});
  test::check_fails(order_of({"a", "a"}, {"a", "c"}, "columns"), ErrorKind::Mismatch, {});
}

TEST_CASE("classes are sorted by value where all are numbers", "[core][data]") {
  std::vector<std::string> numbers{"10", "9", "-1", "9"}, words{"b", "10", "9"};
  sort_classes(numbers);
  sort_classes(words);
  CHECK(numbers == std::vector<std::string>{"-1", "9", "10"});
  CHECK(words == std::vector<std::string>{"10", "9", "b"});
}

}  // namespace signet
