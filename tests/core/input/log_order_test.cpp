// Which files of a folder are read, in which order, and which of their rows.
#include "core/input/log_order.hpp"

#include <utility>

#include "core/base/random.hpp"
#include "core/input/bytes/file_ends.hpp"
#include "core/input/rotated_logs.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace log_order_test {

using Texts = std::vector<std::string>;

std::string time_of(int hour) {
  return iso_text(time_after(*parse_time("2025-05-20 00:00"), hour * std::int64_t{3'600'000}));
}

/// Hourly rows whose value is their hour plus `level`.
std::string rows(int first, int end, int level = 0, const std::string& sensor = "") {
  std::string text;
  for (int hour = first; hour < end; ++hour)
    text += time_of(hour) + "," + sensor + std::to_string(hour + level) + "\n";
  return text;
}

std::string table(int first, int end, int level = 0) {
  return "time,x\n" + rows(first, end, level);
}

DataSpec spec_of_x() {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = {"x"};
  spec.outliers = OutlierRule::Keep;
  return spec;
}

Sources found_in(const TextDisk& disk, const DataSpec& spec = spec_of_x()) {
  auto found = find_log(spec, "d", Part::Train, text_files(disk));
  if (!found) FAIL(found.error().message);
  return *found;
}

/// The names of each log's files.
Texts logs_in(const TextDisk& disk) {
  Texts logs;
  std::uint32_t log = 0;
  for (const Source& file : found_in(disk).files) {
    if (std::exchange(log, file.log) != file.log || log == 0) logs.emplace_back();
    logs.back() += (logs.back().empty() ? "" : " ") + file.path.substr(2, file.path.size() - 6);
  }
  return logs;
}

std::vector<float> values_in(const TextDisk& disk, const DataSpec& spec = spec_of_x()) {
  const auto data = load_dataset(spec, "d", Part::Train, text_files(disk));
  if (!data) FAIL(data.error().message);
  return raw_features(*data);
}

int below(Rng& rng, int end) {
  return static_cast<int>(rng.below(static_cast<std::uint64_t>(end)));
}

/// Files that can seek, and count the bytes that they give.
DataFiles counting_files(const TextDisk& disk, std::size_t& count) {
  DataFiles files = text_files(disk);
  files.open = [&, open = files.open](const std::string& path) {
    auto file = open(path);
    file->next = [&count, next = file->next] {
      auto piece = next();
      count += piece->size();
      return piece;
    };
    file->read_at = [&, path](std::uint64_t offset, std::size_t most) {
      count += most;
      return Result(
          to_bytes(view_bytes(disk.at(path).substr(static_cast<std::size_t>(offset), most))));
    };
    return file;
  };
  return files;
}

TEST_CASE("seeking and reading give the same first and last lines", "[core][data][order]") {
  for (std::uint64_t seed = 0; seed < 100; ++seed) {
    Rng rng(seed);
    TextDisk disk{{"t", ""}};
    std::string expected;
    for (int line = 0, lines = below(rng, 200); line < lines; ++line) {
      const std::string text = std::to_string(line) +
                               std::string(static_cast<std::size_t>(rng.below(1 + 5 * seed)), 'x') +
                               (seed % 3 == 0 ? "\r" : "\n");
      disk["t"] += text;
      if (line < 8 || line >= lines - 2) expected += text;
    }
    std::size_t count = 0;
    CHECK(to_text(*read_ends("t", counting_files(disk, count), 8)) == expected);
    CHECK(to_text(*read_ends("t", text_files(disk, 100), 8)) == expected);
  }
}

TEST_CASE("ordering reads only the ends of files that follow each other", "[core][data][order]") {
  const TextDisk disk{{"a", table(4999, 9000, 1)}, {"b", table(0, 5000)}};
  std::size_t count = 0;
  std::vector<Source> sources{{"a"}, {"b"}};
  order_by_rows(spec_of_x(), counting_files(disk, count), sources);
  CHECK(sources[0].path == "b");
  CHECK(sources[0].log == sources[1].log);
  CHECK(count < 10'000);
}

TEST_CASE("one odd file or row does not change the order of the others", "[core][data][order]") {
  const TextDisk days{{"d/30-05.csv", table(0, 24)},
                      {"d/31-05.csv", table(24, 48)},
                      {"d/01-06.csv", table(48, 72)}};
  const auto with = [&](const std::string& name, const std::string& text) {
    TextDisk disk = days;
    disk["d/" + name + ".csv"] = text;
    return logs_in(disk);
  };
  const std::string all = "30-05 31-05 01-06";
  for (const std::string time :
       {"1970-01-01 00:00:09", "1970-01-04 10:00", "2000-01-01 00:01", "2165-01-01 00:00",
        "2025-04-25 00:00", "05/06/2025 10:00", "12:00:01", "never"}) {
    INFO(time);
    CHECK(with("31-05", table(24, 48) + time + ",1\n") == Texts{all});
    CHECK(with("31-05", "time,x\n" + time + ",1\n" + rows(24, 48)) == Texts{all});
  }
  CHECK(with("99", "time,x\n1970-01-01 00:01,1\n1970-01-01 00:02,1\n") == Texts{"99", all});
  CHECK(with("undated", "x\n1\n2\n") == Texts{"undated", all});
  CHECK(with("other", table(10, 60, 500)) == Texts{"other", all});
  CHECK(with("02-06", "time,x\n") == Texts{all + " 02-06"});
}

TEST_CASE("overlapping downloads give the samples of their whole log", "[core][data][order]") {
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    INFO(seed);
    Rng rng(seed);
    const bool is_long = seed % 3 == 1, is_reversed = seed % 3 == 2;
    const auto download = [&](int first, int end) {
      if (is_long)
        return "time,sensor,value\n" + rows(first, end, 0, "x,") + rows(first, end, 7, "y,");
      std::string text = "time,x\n";
      for (int hour = end; hour-- > first;) text += rows(hour, hour + 1);
      return is_reversed ? text : table(first, end);
    };
    TextDisk disk;
    int end = 0;
    for (int file = 0; file < 4; ++file) {
      const int first = below(rng, end + 1), own_end = first + 2 + below(rng, 200);
      disk["d/history (" + std::to_string(rng.below(1'000'000)) + ").csv"] =
          download(first, own_end);
      end = std::max(end, own_end);
    }
    DataSpec spec = spec_of_x();
    spec.series.rows = 3;
    spec.table.interval_ms = is_long ? 3'600'000 : 0;
    CHECK(values_in(disk, spec) == values_in({{"d/all.csv", download(0, end)}}, spec));
  }
}

TEST_CASE("a backup counts once, also with other spellings and a torn end", "[core][data][order]") {
  std::string backup = "x;time\n";
  for (int hour = 0; hour < 90; ++hour)
    backup += std::to_string(hour) + ",0;" + time_of(hour) + "\n";
  for (const std::string& text : {backup, table(0, 100), table(0, 90) + time_of(90) + ",9"}) {
    const TextDisk disk{{"d/log.csv", table(0, 100)}, {"d/log_backup.csv", text}};
    const auto data = load_dataset(spec_of_x(), "d", Part::Train, text_files(disk));
    REQUIRE(data);
    CHECK(data->size() == 100);
    CHECK(data->notes().remarks.at(0).ends_with("of its rows, too; they count once"));
  }
}

TEST_CASE("two loggers stay separate, although some of their rows are equal",
          "[core][data][order]") {
  const TextDisk nights{{"d/a.csv", table(0, 100)},
                        {"d/b.csv", table(0, 60) + rows(60, 70, 1) + rows(70, 100)}};
  CHECK(values_in(nights).size() == 200);
  CHECK(found_in(nights).files[1].is_parallel);
  for (const Texts& names :
       {Texts{"hall-31", "hall-01", "shed-31", "shed-01"},
        Texts{"r1-31", "r1-01", "r2-31", "r2-01"}, Texts{"31-r1", "01-r1", "31-r2", "01-r2"}}) {
    TextDisk disk;
    for (int i = 0; i < 4; ++i)
      disk["d/" + names.begin()[i] + ".csv"] = table(i % 2 * 24, i % 2 * 24 + 24, i / 2);
    CHECK(logs_in(disk) == Texts{names[0] + " " + names[1], names[2] + " " + names[3]});
  }
}

TEST_CASE("the folders of months are one log", "[core][data][order]") {
  for (const auto& [may, june] : {std::pair<std::string, std::string>("2025-05", "2025-06"),
                                  {"2025/05/31", "2025/06/01"},
                                  {"May 2025", "June 2025"}})
    CHECK(logs_in({{"d/" + may + "/a.csv", table(0, 9)}, {"d/" + june + "/a.csv", table(9, 20)}}) ==
          Texts{may + "/a " + june + "/a"});
}

TEST_CASE("a table beside the folders of months hides none of them", "[core][data][order]") {
  const TextDisk disk{{"d/2025-05/a.csv", table(10, 30)},
                      {"d/2025-06/a.csv", table(30, 50)},
                      {"d/faults.csv", table(0, 5)}};
  CHECK(values_in(disk).size() == 45);
  CHECK(found_in(disk).remarks.empty());
}

TEST_CASE("a file that may hold data is not skipped in silence", "[core][data][order]") {
  const auto remarks = [](const std::string& read, const std::string& other) {
    DataSpec spec = spec_of_x();
    if (read.ends_with(".jpg")) spec.format = "images";
    return found_in({{"d/" + read, table(0, 2)}, {"d/" + other, table(2, 4)}}, spec).remarks;
  };
  for (const Texts& names : std::vector<Texts>{{"a.csv", "b.tsv", ""},
                                               {"a.csv", "b.txt", ""},
                                               {"a.csv", "b.csv.xz", ""},
                                               {"a.csv", "old/", "b.csv"},
                                               {"train.csv", "b.csv", ""},
                                               {"train/a.csv", "more/", "b.csv"},
                                               {"2025-05/a.csv", "old/", "b.csv"},
                                               {"a/b.jpg", "c.raw", ""},
                                               {"a/b.jpg", "1/2/3/4/5/6/7/8/9/", "c.jpg"}})
    CHECK(remarks(names[0], names[1] + names[2])
              .at(0)
              .starts_with("d/" + names[1] + " is ignored, because"));
  for (const char* other : {"job.toml", "test.csv", "a.csv.1", "a.1.csv", ".hidden"})
    CHECK(remarks("a.csv", other).empty());
}

}  // namespace log_order_test
}  // namespace signet::test
