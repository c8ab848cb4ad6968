#include "core/input/table/csv_reader.hpp"

#include "core/base/error.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace {

using test::check_fails;

/// A record with its fields as "a|b".
struct ReadLine {
  std::size_t line;
  std::string fields;
};

CsvReader reader_of(std::string_view text) {
  CsvReader reader(find_separator(text), "t.csv");
  reader.feed(text);
  reader.finish();
  return reader;
}

std::vector<ReadLine> read_records(std::string_view text) {
  CsvReader reader = reader_of(text);
  std::vector<ReadLine> records;
  CsvRecord record;
  while (true) {
    const auto more = reader.next(record);
    if (!more) FAIL(more.error().message);
    if (!*more) return records;
    std::string joined;
    for (std::size_t i = 0; i < record.fields.size(); ++i)
      joined += (i == 0 ? "" : "|") + std::string(record.fields[i]);
    records.push_back({record.line, joined});
  }
}

std::vector<std::string> read_joined(std::string_view text) {
  std::vector<std::string> joined;
  for (const ReadLine& record : read_records(text)) joined.push_back(record.fields);
  return joined;
}

Result<bool> read_all(std::string_view text) {
  CsvReader reader = reader_of(text);
  CsvRecord record;
  while (true) {
    auto more = reader.next(record);
    if (!more || !*more) return more;
    if (record.problem) return with_place({"t.csv", record.line}, *record.problem);
  }
}

using Lines = std::vector<std::string>;

}  // namespace

TEST_CASE("CsvReader splits lines of any ending, also without one at the end",
          "[core][data][csv]") {
  CHECK(read_joined("a,b\n1,2\n") == Lines{"a|b", "1|2"});
  CHECK(read_joined("a,b\r\n1,2\r\n") == Lines{"a|b", "1|2"});
  CHECK(read_joined("a,b\r1,2") == Lines{"a|b", "1|2"});
  CHECK(read_joined("a,\n,\n") == Lines{"a|", "|"});
  CHECK(read_joined("").empty());
  CHECK(read_joined("\r\n\n").empty());
}

TEST_CASE("CsvReader follows the quoting of RFC 4180", "[core][data][csv]") {
  CHECK(read_joined("a,b\n\"1,5\",\"say \"\"hi\"\"\"\n") == Lines{"a|b", "1,5|say \"hi\""});
  CHECK(read_joined("\"a\nb\",c\n\"\",\" x \"") == Lines{"a\nb|c", "| x "});
}

TEST_CASE("CsvReader drops space around fields without quotes", "[core][data][csv]") {
  CHECK(read_joined("a , b\n 1\t,  \n") == Lines{"a|b", "1|"});
}

TEST_CASE("CsvReader finds the separator in the first line with text", "[core][data][csv]") {
  CHECK(read_joined("a;b;c,d\n1,5;2;3\n") == Lines{"a|b|c,d", "1,5|2|3"});
  CHECK(read_joined("a\tb\n1\t2\n") == Lines{"a|b", "1|2"});
  CHECK(read_joined("\n\na;b\n1;2\n") == Lines{"a|b", "1|2"});
  CHECK(read_joined("\"a;b;c\",d\n1,2\n") == Lines{"a;b;c|d", "1|2"});
  CHECK(read_joined("alone\n1\n") == Lines{"alone", "1"});
}

TEST_CASE("CsvReader skips blank lines", "[core][data][csv]") {
  CHECK(read_joined("\"a\",b\n\n1,2\n\n\n") == Lines{"a|b", "1|2"});
}

TEST_CASE("CsvReader finds the separator below a title and beside decimal commas",
          "[core][data][csv]") {
  CHECK(read_joined("Station 3, garden\na;b\n1,5;2,5\n3,5;4,5\n") ==
        Lines{"Station 3, garden", "a|b", "1,5|2,5", "3,5|4,5"});
  CHECK(read_joined("sep=;\na,b;c\n1;2\n") == Lines{"sep=|", "a,b|c", "1|2"});
}

TEST_CASE("CsvReader loses one line to a quote that is out of place", "[core][data][csv]") {
  const std::string text = "a,b\n1,\"2\n3,4\n5,\"6\"\n7,8\n";
  CsvReader reader = reader_of(text);
  CsvRecord record;
  std::vector<std::string> read;
  std::size_t errors = 0;
  while (true) {
    const auto more = reader.next(record);
    if (more && !*more) break;
    if (!record.problem) read.emplace_back(record.fields[1]);
    errors += record.problem ? 1 : 0;
  }
  CHECK(errors == 1);
  CHECK(read == Lines{"b", "4", "6", "8"});
}

TEST_CASE("CsvReader counts lines as an editor shows them", "[core][data][csv]") {
  const auto records = read_records("a,b\r\n\r\n\"x\r\ny\",1\r\n2,3\n\"p\nq\rr\",4\n5,6");
  REQUIRE(records.size() == 5);
  CHECK(records[0].line == 1);
  CHECK(records[1].line == 3);
  CHECK(records[2].line == 5);
  CHECK(records[3].line == 6);
  CHECK(records[4].line == 9);
}

TEST_CASE("CsvReader names the line of a quote that is out of place", "[core][data][csv]") {
  check_fails(read_all("a,b\n1,\"2\n3,4\n"), ErrorKind::Malformed, {"t.csv:2: ", "never closed"});
  CHECK(read_joined("a,b\n1,3\" pipe\n") == Lines{"a|b", "1|3\" pipe"});
  check_fails(read_all("a,b\n1,\"x\"y\n"), ErrorKind::Malformed,
              {"t.csv:2: ", "'y' after a closing quote"});
}

}  // namespace signet
