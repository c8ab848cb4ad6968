#include "cli/text_table.hpp"

#include <algorithm>
#include <sstream>

#include "cli/wrapping.hpp"
#include "core/base/text.hpp"
#include "tests/support/catch.hpp"

namespace signet::text_table_test {

using Lines = std::vector<std::string>;

TextTable boards() {
  TextTable table({{"name"}, {"path", Shown::Detail}, {"votes", Shown::IfRoom}, {"remark"}});
  table.add({"küche", "/srv/a", "12", "too hot to train"});
  table.add({"old", "/srv/b", "0", ""}, Shown::Detail);
  return table;
}

TEST_CASE("a narrow table loses details and columns before it wraps", "[cli]") {
  CHECK(boards().text({}) ==
        "name   path    votes  remark\nküche  /srv/a  12     too hot to train\nold    /srv/b  0\n");
  CHECK(boards().text({.width = 30}) == "name   votes  remark\nküche  12     too hot to train\n");
  CHECK(boards().text({.width = 29}) == "name   remark\nküche  too hot to train\n");
  CHECK(boards().text({.width = 16}) == "name   remark\nküche  too hot\n       to train\n");
}

TEST_CASE("a table fits each width, and loses no letter", "[cli]") {
  for (std::size_t width = 4; width < 30; ++width) {
    const std::string text = boards().text({.width = width});
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) CHECK(text_width(line) <= width);
    CHECK(std::ranges::count_if(text, [](char c) { return c != ' ' && c != '\n'; }) == 29);
  }
}

TEST_CASE("a command and a percentage stay on one line", "[cli]") {
  CHECK(wrapped("then run `signet deploy 2`", 20) == Lines{"then run", "`signet deploy 2`"});
  CHECK(wrapped("it finds 80 %", 12) == Lines{"it finds", "80 %"});
}

}  // namespace signet::text_table_test
