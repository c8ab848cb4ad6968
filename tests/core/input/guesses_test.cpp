// A guess about a table is certain, or reported with the key that settles it.
#include <algorithm>
#include <cmath>
#include <new>
#include <utility>

#include "core/input/description.hpp"
#include "core/input/table/csv_reader.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace guesses_test {

using Floats = std::vector<float>;
using Labels = std::vector<std::int32_t>;

DataSpec table(std::size_t window = 0) {
  DataSpec spec;
  spec.format = "csv";
  spec.series.rows = window;
  return spec;
}

DataSpec valve(std::vector<std::string> classes) {
  DataSpec spec = table();
  spec.label_column = "valve";
  spec.classes = 4;
  spec.gathers_classes = classes.empty();
  spec.class_names = std::move(classes);
  return spec;
}

Result<Dataset> read(const DataSpec& spec, const std::string& text) {
  return parse_csv(spec, view_bytes(text), "t.csv");
}

Result<Dataset> read_all(const DataSpec& spec, const TextDisk& disk,
                         const std::string& path = "d") {
  return load_dataset(spec, path, Part::Train, text_files(disk));
}

Floats values(const Result<Dataset>& data) {
  if (!data) FAIL(data.error().message);
  return raw_features(*data);
}

Labels labels(const Result<Dataset>& data) {
  if (!data) FAIL(data.error().message);
  return {data->labels().begin(), data->labels().end()};
}

bool reports(const Result<Dataset>& data, const std::string& part) {
  if (!data) FAIL(data.error().message);
  return std::ranges::any_of(reservations(data->notes()), [&](const std::string& line) {
    return line.find(part) != std::string::npos;
  });
}

std::string repeated(const std::string& text, std::size_t count) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) all += text;
  return all;
}

TEST_CASE("an additional column is taken as row names only if it can be nothing else", "[input]") {
  for (const char* text : {"x,y\n0.5,2,9\n0.7,3,9\n", "x,y\n31,2,9\n17,3,9\n",
                           "id,y\n1,2,9\n2,3,9\n", "at,y\n10:00,2,9\n10:01,3,9\n"})
    check_fails(read(table(), text), ErrorKind::Malformed, {"rows have 3 columns", "header has 2"});
  const auto named = read(table(), "x,y\n\"31\",2,9\n\"17\",3,8\n");
  CHECK(values(named) == Floats{2, 9, 3, 8});
  CHECK(reports(named, "a row index"));
}

TEST_CASE("rows without an answer are skipped and counted", "[input]") {
  for (const DataSpec& spec : {valve({}), valve({"open", "shut"})}) {
    const auto data = read(spec, "x,valve\n1,shut\n2,\n3,NA\n4,open\n");
    CHECK(labels(data) == Labels{1, 0});
    CHECK(data->notes().classes.size() == 2);
    CHECK(reports(data, "2 of 4 rows have no label"));
  }
  DataSpec spec = table(2);
  spec.target_columns = {"y"};
  spec.missing_codes = {"-99"};
  // Their features stay in the windows of later rows.
  CHECK(values(read(spec, "x,y\n1,NA\n2,5\n3,-99\n4,6\n")) == Floats{1, 2, 3, 4});
  check_fails(read(valve({}), "x,valve\n1,\n"), ErrorKind::Mismatch, {"1 of 1 rows have no label"});
}

TEST_CASE("spellings of a label are one class of the job, or are reported", "[input]") {
  CHECK(labels(read(valve({"open", "l\u00E4uft"}),
                    "x,valve\n1,OPEN\n2,\" open \"\n3,la\u0308uft\n4,l\u00E4uft\n")) ==
        Labels{0, 0, 1, 1});
  CHECK(labels(read(valve({"läuft", "źle", "сбой"}), "x,valve\n1,LÄUFT\n2,ŹLE\n3,Сбой\n")) ==
        Labels{0, 1, 2});
  CHECK(reports(read(valve({}), "x,valve\n1,Open\n2,open\n"), "data.classes"));
  CHECK(labels(read(valve({}), "x,valve\n1,none\n2,leak\n")) == Labels{1, 0});
  CHECK(labels(read(valve({}), "x,valve\n1,open\n2,shut\n3,op")) == Labels{0, 1});
}

TEST_CASE("the column of times is the one that varies, or the one that the job names", "[input]") {
  DataSpec spec = table(2);
  std::string text = "begun,sent,read,x\n";
  for (const char* row : {"01,2025-03-01 08:01,1", "02,2025-03-01 08:02,2", "03,2025-03-01 08:03,3",
                          "04,2025-03-01 08:50,4"})
    text += std::string("2025-01-01 00:00,2025-03-01 09:") + row + "\n";
  CHECK(values(read(spec, text)) == Floats{1, 2, 2, 3, 3, 4});
  CHECK(reports(read(spec, text), "from 'sent', not from 'read'; set data.time_column"));
  spec.series.time_columns = {"read"};
  CHECK(values(read(spec, text)) == Floats{1, 2, 2, 3});
  CHECK_FALSE(reports(read(spec, text), "data.time_column"));
}

TEST_CASE("windows follow the times of the rows, and unused rows are reported", "[input]") {
  CHECK(values(read(table(2), "ts,x\n1700000020,3\n1700000010,2\n1700000000,1\n")) ==
        Floats{1, 2, 2, 3});
  const auto unset =
      read(table(2), "ts,x\n5,9\n1700000000,1\n1700000010,2\n1700000020,3\n1700009000,4\n");
  CHECK(values(unset) == Floats{1, 2, 2, 3});
  CHECK(reports(unset, "1 of 5 rows have no valid time in column 1 ('ts'), first at t.csv:2"));
  CHECK(reports(unset, "2 of 5 rows are not used"));
  CHECK(reports(unset, "data.gap_s"));
  CHECK(reports(read(table(2), "ts,x\n1700000050,1\n1700000060,2\n1700000000,3\n1700000010,4\n"),
                "goes backwards at 1 row, first at t.csv:4,"));
}

TEST_CASE("warnings about times name the first such line", "[input]") {
  const auto log = [](std::string_view minutes) {
    std::string text = "time,x\n";
    for (const char minute : minutes) text += std::string("2026-03-01 10:0") + minute + ",1\n";
    return text;
  };
  CHECK(reports(read(table(2), log("0123#5678#9")),
                "2 of 11 rows have no valid time in column 1 ('time'), first at t.csv:6; correct "
                "them, or set data.time_column if another column has the times"));
  DataSpec single_rows = table();
  single_rows.series.time_columns = {"time"};
  for (const DataSpec& spec : {single_rows, table(2)}) {
    const TextDisk disk{{"d/a.csv", log("0123")}, {"d/b.csv", log("45656767")}};
    CHECK(reports(read_all(spec, disk), "goes backwards at 2 rows, first at d/b.csv:5,"));
  }
  // With the newest row first, the misplaced row is the one whose time rises.
  CHECK(reports(read(single_rows, log("987654532")), "goes backwards at 1 row, first at t.csv:8,"));
}

TEST_CASE("a date that contradicts data.dates is an error", "[input]") {
  DataSpec spec = table();
  spec.series.time_features = {TimeFeature::Weekday};
  spec.series.dates = DateOrder::MonthFirst;
  check_fails(read(spec, "day,x\n12/05/2025,1\n13/05/2025,2\n"), ErrorKind::Malformed,
              {"t.csv:3", "data.dates"});
}

TEST_CASE("a second header moves the columns, or is refused", "[input]") {
  CHECK(values(read(table(), "x,y\n1,2\nY,new,x\n4,0,3\n\xEF\xBB\xBFx,y\n5,6\n")) ==
        Floats{1, 2, 3, 4, 5, 6});
  check_fails(read(table(), "x,y\n" + repeated("1,2\n", 300) + "x,z\n3,4\n"), ErrorKind::Mismatch,
              {"t.csv:302", "second header lacks the columns 'y'"});
}

TEST_CASE("comments, units, totals and spaces before quotes change no sample", "[input]") {
  for (const char* text :
       {"# well 4\n# pump, old\nx,y\n1,2\n# restart\n3,4\n",
        "Well\nof May\nx,y\n[m],[s]\n1,2\n3,4\n", "x, \"y\"\n1, \"2\" \n3, \"4\"\n",
        "at,x,y\n10:00,1,2\n10:01,3,4\nTotal,4,6\n", "x|y\n1|2\n3|4\n5"})
    CHECK(values(read(table(), text)) == Floats{1, 2, 3, 4});
}

TEST_CASE("a line of units may be shorter than the header, but not longer", "[input]") {
  const std::string rows = "1,2,3\n4,5,6\n";
  for (const std::string units : {"m,s\n", "[m]\n", ",km/h\n"})
    CHECK(values(read(table(), "x,y,z\n" + units + rows)) == Floats{1, 2, 3, 4, 5, 6});
  for (const std::string other : {",,[m],[s]\n", "offline\n", "1,2\n", "0,0,0\nm,s\n"})
    check_fails(read(table(), "x,y,z\n" + other + rows), ErrorKind::Malformed,
                {"but the header has 3"});
}

TEST_CASE("a refusal names the form of the file", "[input]") {
  const TextDisk remedies{{"08:00:01,1.5,on\n08:00:02,1.7,on\n", "header line"},
                          {"[{\"x\": 1}]\n", "JSON"},
                          {"x,y\n3 bar,1\n3 psi,1\n", "the same unit"},
                          {"x,y\n1,2\noffline,1\n", "data.missing"},
                          {"PK\x03\x04[Content_Types]", "spreadsheet"}};
  for (const auto& [text, remedy] : remedies)
    check_fails(read(table(), text), ErrorKind::Malformed, {remedy});
}

TEST_CASE("a line past the limits is refused", "[input]") {
  check_fails(read(table(), "x\n1\n" + std::string(kColumnsMax, ',') + "\n"), ErrorKind::Malformed,
              {"t.csv:3", "262144 columns"});
  check_fails(read(table(), "x\n" + repeated("1\n", 300) + std::string(kRecordBytesMax + 1, 'x')),
              ErrorKind::Malformed, {"t.csv:302", "16 MiB"});
}

TEST_CASE("a lack of memory is an error that names the file", "[input]") {
  DataFiles files = text_files({{"t.csv", ""}});
  files.open = [](const std::string& /*path*/) -> Result<OpenedFile> { throw std::bad_alloc(); };
  check_fails(load_dataset(table(), "t.csv", Part::Train, files), ErrorKind::Full,
              {"t.csv", "not enough memory"});
}

TEST_CASE("rare events stay, and error codes are replaced", "[input]") {
  const auto largest = [](const DataSpec& spec, const std::string& rare) {
    const auto data = read(spec, "x\n" + repeated(repeated("4\n5\n6\n", 50) + rare + "\n", 5));
    CHECK(reports(data, "data.outliers") == (spec.outliers != OutlierRule::Keep));
    return std::ranges::max(values(data));
  };
  DataSpec spec = table();
  CHECK(largest(spec, "1500") == 1500);
  CHECK(largest(spec, "6553.5") == 6);
  spec.outliers = OutlierRule::Replace;
  CHECK(largest(spec, "1500") == 6);
  spec.outliers = OutlierRule::Keep;
  CHECK(largest(spec, "9999") == 9999);
}

TEST_CASE("unreadable lines and outliers are judged over all files", "[input]") {
  const auto data = read_all(
      table(), {{"d/1.csv", "at,x\n10:0\n"},
                {"d/2.csv", "at,x\n" + repeated("10:00,1\n10:01,2\n", 10) + "10:02,70\n10:03,x\n"},
                {"d/3.csv", "at,x\n" + repeated("10:00,30\n10:01,90\n", 100)},
                {"d/4.csv", "a"},
                {"d/5.csv", ""}});
  REQUIRE(values(data).size() == 221);
  CHECK(values(data)[20] == 70);
  CHECK(data->notes().lines_left_out == 2);
}

TEST_CASE("files, folders and patterns are read in the order of their names", "[input]") {
  const TextDisk disk{{"d/day-10.csv", "x\n2\n"}, {"d/day-9.csv", "x\n1\n"},
                      {"d/._day-9.csv", "?"},     {"d/test.csv", "x\n7\n"},
                      {"e/a/log.txt", "x\n3\n"},  {"e/b/log.txt", "x\n4\n"}};
  CHECK(values(read_all(table(), disk)) == Floats{1, 2});
  CHECK(values(read_all(table(), disk, "e/*/log.txt")) == Floats{3, 4});
  CHECK(values(load_dataset(table(), "d", Part::Evaluation, text_files(disk))) == Floats{7});
  check_fails(read_all(table(), disk, "d/*.dat"), ErrorKind::Missing, {"no file matches d/*.dat"});
  check_fails(read_all(table(), disk, "e/a"), ErrorKind::Missing, {"e/a/*.txt"});
}

TEST_CASE("rotated files share the header that their logger wrote once", "[input]") {
  TextDisk disk{
      {"d/log.csv.10", "x,y\n1,2\ny,x\n4,3\n"}, {"d/log.csv.2", "6,5\n"}, {"d/log.csv.11.xz", ""}};
  CHECK(values(read_all(table(), disk, "d/log.csv")) == Floats{1, 2, 3, 4, 5, 6});
  CHECK(reports(read_all(table(), disk), "log.csv.11.xz is ignored"));
  disk["d/log.csv"] = "8,7\n";
  CHECK(values(read_all(table(), disk, "d/log.csv*")) == Floats{1, 2, 3, 4, 5, 6, 7, 8});
}

TEST_CASE("predictions keep a place for empty and torn rows, in pieces of any size", "[input]") {
  DataSpec spec = table();
  spec.feature_columns = {"x", "y"};
  for (const std::size_t piece : {1U, 3U, 1000U})
    for (const bool pipe : {false, true}) {
      const Streamed found(
          spec, "-",
          text_files({{"-", "Y;note;x\r\n2;\"a\r\nb\";1\r\n;;\r\n\"3.\r\n4;;3\r\n6;;5\r\n8;;7"}},
                     piece, pipe));
      CHECK(same_values(found.values, {1, 2, NAN, NAN, 3, 4, 5, 6, 7, 8}));
      CHECK(found.lines == std::vector<std::uint64_t>{2, 4, 6, 7, 8});
      REQUIRE(found.problems.size() == 1);
      CHECK(found.problems[0].starts_with("standard input:5: a quote"));
    }
}

}  // namespace guesses_test

}  // namespace signet::test
