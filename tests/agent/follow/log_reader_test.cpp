#include "agent/follow/log_reader.hpp"

#include <filesystem>
#include <fstream>

#include "core/input/periods/log_times.hpp"
#include "core/platform/files/data_files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace log_reader_test {

using std::chrono::seconds;

/// A folder with a followed log, on a virtual clock.
struct Log {
  test::TemporaryFolder folder;
  std::optional<LogReader> reader;
  std::string warnings;
  Instant now{};
  std::filesystem::file_time_type written = std::filesystem::file_time_type::clock::now();

  void write(const std::string& name, const std::string& text, std::ios::openmode mode = {}) {
    std::ofstream(folder / name, mode | std::ios::out) << text;
    std::filesystem::last_write_time(folder / name, written += seconds(1));
  }
  void append(const std::string& name, const std::string& text) {
    write(name, text, std::ios::app);
  }
  void rename(const std::string& from, const std::string& to) const {
    std::filesystem::rename(folder / from, folder / to);
  }
  void follow(const std::string& name, std::optional<WatchedRows> watched = {}) {
    DataSpec spec;
    spec.format = "csv";
    FollowedPath followed{folder / name, spec, machine_files(),
                          [this](const std::string& text) { warnings += text + "\n"; }};
    if (watched) followed.watched = [watched] { return *watched; };
    reader.emplace(std::move(followed));
  }
  /// All pieces: old ones in brackets, and "|" where a table begins.
  std::string read() {
    std::string all;
    for (bool more = true; more;) {
      const auto piece = reader->next(now += seconds(2));
      more = piece || reader->due() != kNever;
      if (piece)
        all += (piece->begins_table ? "|" : "") +
               (piece->is_old ? "[" + piece->text + "]" : piece->text);
    }
    return all;
  }
};

TEST_CASE("a followed log gives its old lines first, and then each complete line",
          "[agent][follow]") {
  Log log;
  log.write("log.csv", "a,b\r\n1,2\r\n3,");
  log.follow("log.csv");
  log.append("log.csv", "4\r");
  CHECK(log.read() == "|[a,b\n1,2\n]3,4\n");
  log.append("log.csv", "\n5,");
  CHECK(log.read().empty());
  log.append("log.csv", "6\r\n");
  CHECK(log.read() == "5,6\n");
  CHECK(log.warnings.empty());
}

TEST_CASE("a log continues through each kind of rotation", "[agent][follow]") {
  const std::string path = GENERATE("log.csv", "", "log*");
  const std::string header = GENERATE("a,b\n", "");
  Log log;
  log.write("log.csv", "a,b\n1,2\n");
  log.follow(path);
  REQUIRE(log.read() == "|[a,b\n1,2\n]");

  log.rename("log.csv", "log.csv.1");
  log.write("log.csv", "");
  CHECK(log.read().empty());
  log.append("log.csv.1", "3,4\n");
  log.append("log.csv", header + "5,6\n");
  CHECK(log.read() == "3,4\n" + header + "5,6\n");

  // The copy is not new, and the file is longer than before when it is checked.
  log.write("log.csv.2", header + "5,6\n");
  log.write("log.csv", header + "7,8\n9,10\n");
  CHECK(log.read() == header + "7,8\n9,10\n");

  log.write("log.csv", "");
  CHECK(log.read().empty());
  log.append("log.csv", header + "11,12\n");
  CHECK(log.read() == header + "11,12\n");
}

TEST_CASE("a deleted log is reported once, and its successor continues it", "[agent][follow]") {
  Log log;
  log.write("log.csv", "a,b\n1,2\n");
  log.follow("log.csv");
  log.read();
  std::filesystem::remove(log.folder / "log.csv");
  CHECK(log.read().empty());
  CHECK(log.read().empty());
  CHECK(log.warnings == "there is no table at " + log.folder / "log.csv" + "; waiting for one\n");
  log.write("log.csv", "a,b\n3,4\n");
  CHECK(log.read() == "a,b\n3,4\n");
}

TEST_CASE("the lines that a replaced or shortened log repeats are old", "[agent][follow]") {
  std::string first, last;
  for (int i = 0; i < 100; ++i) (i < 50 ? first : last) += std::to_string(1000 + i) + ",0\n";
  const std::string kept = "a,b\n" + (GENERATE(true, false) ? first : "") + last;
  const bool in_place = GENERATE(true, false);
  Log log;
  log.write("log.csv", "a,b\n" + first + last);
  log.follow("log.csv");
  log.read();
  if (in_place) {
    log.write("log.csv", kept.substr(0, 100));
    CHECK_FALSE(log.reader->next(log.now));
    log.append("log.csv", kept.substr(100) + "5,6\n");
  } else {
    log.write("next", kept + "5,6\n");
    log.rename("next", "log.csv");
  }
  CHECK(log.read() == "|[" + kept + "]5,6\n");
}

TEST_CASE("daily files are one table until their header changes", "[agent][follow]") {
  Log log;
  log.write("other.csv", "x\n9\n");
  log.write("day-31-12.csv", "a,b\n1,2\n");
  log.write("day-01-01.csv", "a,b\n3,4\n");
  log.follow("");
  CHECK(log.read() == "|[a,b\n1,2\n][a,b\n3,4\n]");
  log.write("day-02-01.csv", "a,b\n5,6\n");
  log.write("day-03-01.csv", "a,b\n7,8\n");
  CHECK(log.read() == "a,b\n5,6\na,b\n7,8\n");
  log.write("day-04-01.csv", "b;a\n9;0\n");
  CHECK(log.read() == "|b;a\n9;0\n");
  log.write("day-01-01.csv.gz", "not read\n");
  log.write("edited", "a,b\n1,3\n");
  log.rename("edited", "day-31-12.csv");
  CHECK(log.read().empty());
}

TEST_CASE("two logs that grow in one folder do not share a table", "[agent][follow]") {
  Log log;
  log.write("attic.csv", "a\n1\n");
  log.write("cellar.csv", "a\n2\n");
  log.follow("");
  CHECK(log.read() == "|[a\n2\n]");
  log.append("attic.csv", "3\n");
  CHECK(log.read() == "|[a\n1\n]3\n");
  log.append("cellar.csv", "4\n");
  CHECK(log.read() == "|[a\n2\n]4\n");
}

TEST_CASE("the lines that a log has when it appears are history", "[agent][follow]") {
  Log log;
  log.write("log.csv.1", "a,b\n1,2\n");
  log.follow("log.csv");
  CHECK(log.read().empty());
  log.write("log.csv", "3,4\n");
  CHECK(log.read().empty());
  log.append("log.csv", "5,6\n");
  CHECK(log.read() == "|[a,b\n1,2\n][3,4\n]5,6\n");
}

TEST_CASE("daily files in an empty mount point are history, but the next day is new",
          "[agent][follow]") {
  Log log;
  log.follow("");
  CHECK(log.read().empty());
  log.write("2026-03-01.csv", "a,b\n1,2\n");
  CHECK(log.read().empty());
  log.write("2026-03-02.csv", "a,b\n3,4\n");
  CHECK(log.read() == "|[a,b\n1,2\n]a,b\n3,4\n");
}

TEST_CASE("a table is skipped up to the next header, or read again", "[agent][follow]") {
  Log log;
  log.write("log.csv", "a,b\n1,2\n");
  log.follow("log.csv");
  log.read();
  log.reader->skip_table();
  log.append("log.csv", "3,4\na,b\n5,6\n");
  CHECK(log.read() == "|a,b\n5,6\n");
  DataSpec spec;
  spec.format = "csv";
  log.reader->rewind(spec);
  log.append("log.csv", "7,8\n");
  CHECK(log.read() == "|[a,b\n1,2\n3,4\n][a,b\n5,6\n]7,8\n");
}

TEST_CASE("lines are split in any encoding, without zero bytes and endless lines",
          "[agent][follow]") {
  using std::string_literals::operator""s;
  LineSplitter utf16;
  CHECK(utf16.add("\xFF\xFE"s + "a\0\n"s)->empty());
  CHECK(*utf16.add("\0"s) == "a\n");
  LineSplitter plain;
  CHECK(*plain.add("a,b\n\0\0\0"s + "1,2\n") == "a,b\n1,2\n");
  CHECK(plain.add(std::string(3 * LineSplitter::kLineBytesMax, '7'))->empty());
  CHECK(*plain.add("7\n3,4\n") == "\n3,4\n");
  CHECK(plain.dropped() == 1);
}

TEST_CASE("a followed log in UTF-16 without a mark needs its encoding", "[agent][follow]") {
  using std::string_literals::operator""s;
  Log log;
  log.write("log.csv", "a\0,\0\xFC\0\n\0"s + "1\0,\0"s + "2\0\n\0"s);
  log.follow("log.csv");
  CHECK(log.read().empty());
  CHECK(log.warnings.find("log.csv:1: the text has the zero bytes of UTF-16") != std::string::npos);
  DataSpec spec;
  spec.format = "csv";
  spec.table.encoding = "utf-16le";
  log.reader->rewind(spec);
  log.append("log.csv", "3\0,\0"s + "4\0\n\0"s);
  CHECK(log.read() == "|[a,ü\n1,2\n]3,4\n");
}

constexpr std::int64_t kNewYearMs = 1'767'225'600'000;  // 2026-01-01
const char* const kHeader = "time,flow,bar\n";

/// One row every two minutes on the days from `first` up to `end`, counted from 2026-01-01.
std::string rows_of_days(int first, int end) {
  const WrittenTime new_year{.day = kNewYearMs / kMsPerDay, .has_date = true, .has_clock = true};
  std::string rows;
  for (std::int64_t ms = first * kMsPerDay; ms < end * kMsPerDay; ms += 120'000)
    rows += log_time_text(log_time(time_after(new_year, ms))) + ",20.123456789,3.123456789\n";
  return rows;
}

/// True if the text has all rows of these days.
bool has_days(const std::string& text, int first, int end) {
  return text.contains(rows_of_days(first, end));
}

std::string read_as_watcher(Log& log, const std::string& path, WatchedRows watched) {
  log.follow(path, watched);
  std::string text = log.read();
  std::erase_if(text, [](char c) { return c == '[' || c == ']' || c == '|'; });
  return text;
}

TEST_CASE("a watcher passes over the rows that are too old to matter", "[agent][follow]") {
  Log log;
  const std::string earlier = kHeader + rows_of_days(0, 100);
  const std::string later = rows_of_days(100, 400);
  const auto scored = [](int day) { return WatchedRows{kNewYearMs + day * kMsPerDay}; };

  SECTION("it keeps the first rows, and five weeks with the rows that these depend on") {
    log.write("log.csv", earlier + later);
    const std::string text =
        read_as_watcher(log, "log.csv", GENERATE_COPY(WatchedRows(), scored(399)));
    CHECK(text.starts_with(earlier.substr(0, 1000)));
    CHECK(has_days(text, 340, 400));
    CHECK(text.size() < later.size() / 3);
    log.append("log.csv", "2027-02-05 00:00,1,2\n");
    CHECK(log.read() == "2027-02-05 00:00,1,2\n");
  }
  SECTION("it reads the rows that it has not scored") {
    log.write("log.csv", earlier + later);
    CHECK(has_days(read_as_watcher(log, "log.csv", scored(250)), 190, 400));
  }
  SECTION("it reads enough rows to find a dead column") {
    log.write("log.csv", earlier + later);
    CHECK(has_days(read_as_watcher(log, "log.csv", {.silence_rows = 100'000}), 0, 400));
  }
  SECTION("it keeps a header that has changed") {
    log.write("log.csv", earlier + "time,bar,flow\n" + later);
    const std::string text = read_as_watcher(log, "log.csv", scored(399));
    CHECK(text.contains("\ntime,bar,flow\n"));
    CHECK(text.size() < later.size() / 3);
  }
  SECTION("it reads all that follows a clock that was set back") {
    log.write("log.csv", earlier + rows_of_days(-150, 0) + rows_of_days(300, 400));
    CHECK(has_days(read_as_watcher(log, "log.csv", scored(399)), -150, 0));
  }
  SECTION("it leaves out whole files") {
    for (int part = 0; part < 8; ++part)
      log.write("log-" + std::to_string(part) + ".csv",
                kHeader + rows_of_days(50 * part, 50 * part + 50));
    const std::string text = read_as_watcher(log, "", scored(399));
    CHECK(text.starts_with(kHeader + rows_of_days(300, 350)));
    CHECK(has_days(text, 350, 400));
  }
  CHECK(log.warnings.empty());
}

TEST_CASE("a heading has no values", "[agent][follow]") {
  for (const char* line : {"time,co2\n", "\"Sensor 1\";\"Sensor 2\"\n", "time heat\n"})
    CHECK(is_heading(line));
  for (const char* line : {"attic,\"-1.5\"\n", "attic 20\n", "{\"a\": 1}\n", "\n"})
    CHECK_FALSE(is_heading(line));
}

}  // namespace log_reader_test
}  // namespace signet
