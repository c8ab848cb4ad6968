// Data that keep coming: files that grow, are new, are rotated, or become too old.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <string>

#include "agent/data/board_data.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/pictures/made_pictures.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace growing_data_test {

using FileClock = std::filesystem::file_time_type::clock;

DataSpec one_column() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 10;
  spec.label_column = "y";
  return spec;
}

void append(const std::string& path, const std::string& text) {
  std::ofstream file(path, std::ios::app | std::ios::binary);
  file << text;
  REQUIRE(file.good());
}

/// Gives a file the age that it would have after so many days.
void make_older(const std::string& path, int days) {
  std::filesystem::last_write_time(path, FileClock::now() - std::chrono::hours(24 * days));
}

std::vector<std::int32_t> labels_of(const Result<std::shared_ptr<const Dataset>>& data) {
  if (!data) FAIL(data.error().message);
  if (*data == nullptr) return {};
  return {(*data)->labels().begin(), (*data)->labels().end()};
}

using Labels = std::vector<std::int32_t>;

TEST_CASE("appended rows count, and a half-written line waits for its end", "[agent][growing]") {
  const test::TemporaryFolder folder;
  const std::string file = folder / "log.csv";
  append(file, "a,y\n1,1\n2,2\n");
  BoardData data(file, "");
  CHECK(labels_of(data.load(one_column())) == Labels{1, 2});
  CHECK(labels_of(data.renew()).empty());
  append(file, "3,3\n4,");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3});
  append(file, "4\n");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3, 4});
  CHECK(labels_of(data.renew()).empty());
}

TEST_CASE("the last line of an unchanged table may have no line break", "[agent][growing]") {
  const test::TemporaryFolder folder;
  append(folder / "train.csv", "a,y\n1,1\n2,2");
  BoardData data(folder.path(), "");
  CHECK(labels_of(data.load(one_column())) == Labels{1, 2});
}

TEST_CASE("names of tables may be in upper case", "[agent][growing]") {
  const test::TemporaryFolder folder;
  append(folder / "TRAIN.CSV", "a,y\n1,1\n2,2\n");
  append(folder / "TEST.CSV", "a,y\n3,3\n");
  CHECK(labels_of(BoardData(folder.path(), "").load(one_column())) == Labels{1, 2});
  CHECK(labels_of(BoardData(folder / "TRAIN.CSV", "").load(one_column())) == Labels{1, 2});
  CHECK(path_in_any_case(folder / "test.csv") == folder / "TEST.CSV");
  append(folder / "Test.csv", "a,y\n3,3\n");
  CHECK(path_in_any_case(folder / "test.csv") == folder / "test.csv");  // ambiguous
}

TEST_CASE("a folder's tables are read together, also those that are new", "[agent][growing]") {
  const test::TemporaryFolder folder;
  append(folder / "2024-05-30.csv", "a,y\n1,1\n");
  make_older(folder / "2024-05-30.csv", 2);
  // Another order of the columns, and no row yet in the newest.
  append(folder / "2024-05-31.csv", "y,a\n2,20\n");
  make_older(folder / "2024-05-31.csv", 1);
  append(folder / "2024-06-01.csv", "a,y\n");
  append(folder / "test.csv", "a,y\n9,9\n");
  BoardData data(folder.path(), "");
  const auto first = data.load(one_column());
  CHECK(labels_of(first) == Labels{1, 2});
  CHECK((*first)->features() == Dataset({1}, std::vector<float>{1, 20}, {}, {}).features());
  append(folder / "2024-06-01.csv", "3,3\n");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3});
  append(folder / "2024-06-02.csv", "a,y\n4,4\n");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3, 4});
  // A pattern names some of them.
  BoardData some(folder / "2024-05-*.csv", "");
  CHECK(labels_of(some.load(one_column())) == Labels{1, 2});
}

TEST_CASE("a train.csv and its rotated versions are all that a folder has", "[agent][growing]") {
  const test::TemporaryFolder folder;
  append(folder / "train.csv", "a,y\n1,1\n");
  append(folder / "notes.csv", "something else\n");
  append(folder / "train.csv.1", "a,y\n2,2\n");
  BoardData data(folder.path(), "");
  CHECK(labels_of(data.load(one_column())) == Labels{2, 1});
}

TEST_CASE("rows stay when logrotate renames or empties their file", "[agent][growing]") {
  const test::TemporaryFolder folder;
  const std::string file = folder / "log.csv";
  append(file, "a,y\n1,1\n2,2\n");
  make_older(file, 1);
  BoardData data(file, "", {0, std::chrono::hours(24 * 90), false});
  CHECK(labels_of(data.load(one_column())) == Labels{1, 2});
  REQUIRE(rename_file(file, file + ".1"));
  append(file, "a,y\n");
  labels_of(data.renew());
  append(file, "3,3\n");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3});
  // copytruncate
  std::filesystem::copy_file(file, file + "-20240601");
  std::filesystem::last_write_time(file + "-20240601", std::filesystem::last_write_time(file));
  std::filesystem::resize_file(file, 0);
  append(file, "a,y\n4,4\n");
  CHECK(labels_of(data.renew()) == Labels{1, 2, 3, 4});
}

TEST_CASE("new data that cannot be used leave those of before", "[agent][growing]") {
  const test::TemporaryFolder folder;
  const std::string file = folder / "log.csv";
  append(file, "a,y\n1,1\n");
  BoardData data(file, "");
  const auto first = data.load(one_column());
  REQUIRE(first);
  std::filesystem::resize_file(file, 0);
  CHECK_FALSE(data.renew());
  CHECK(labels_of(data.renew()).empty());  // Said once for each change.
  append(file, "a,y\n5,5\n");
  CHECK(labels_of(data.renew()) == Labels{5});
  // The next run does not get them.
  std::filesystem::resize_file(file, 0);
  CHECK_FALSE(data.renew());
  CHECK_FALSE(data.load(one_column()));
}

TEST_CASE("data.keep bounds the samples by number and by age", "[agent][growing]") {
  const test::TemporaryFolder folder;
  for (int i = 1; i <= 4; ++i) {
    const std::string file = folder / ("day-" + std::to_string(i) + ".csv");
    append(file, "a,y\n1," + std::to_string(i) + "\n1," + std::to_string(i) + "\n");
    make_older(file, 10 * (4 - i));
  }
  BoardData three(folder.path(), "", {3, {}, false});
  CHECK(labels_of(three.load(one_column())) == Labels{3, 4, 4});
  BoardData young(folder.path(), "", {0, std::chrono::hours(24 * 15), false});
  CHECK(labels_of(young.load(one_column())) == Labels{3, 3, 4, 4});
  CHECK(exists(folder / "day-1.csv"));

  // Nothing is deleted but by the key that says so.
  BoardData tidy(folder.path(), "", {0, std::chrono::hours(24 * 15), true});
  CHECK(labels_of(tidy.load(one_column())) == Labels{3, 3, 4, 4});
  CHECK(exists(folder / "day-1.csv"));
  tidy.confirm(4);
  CHECK_FALSE(exists(folder / "day-1.csv"));
  CHECK_FALSE(exists(folder / "day-2.csv"));
  CHECK(exists(folder / "day-3.csv"));
}

struct AgedFile {
  std::string name, text;
  int days = 0;
};

/// The files that data.delete_old removes if the run accepts the data, which must have `labels`.
std::string deleted(const std::vector<AgedFile>& files, KeepRules keep, const Labels& labels,
                    bool accepted = true) {
  const test::TemporaryFolder folder;
  for (const AgedFile& file : files) {
    append(folder / file.name, file.text);
    make_older(folder / file.name, file.days);
  }
  keep.deletes = true;
  BoardData data(folder / "*", "", keep);
  CHECK(labels_of(data.load(one_column())) == labels);
  data.confirm(accepted ? labels.size() : 0);
  data.confirm(labels.size());  // The next look finds nothing new.
  std::string gone;
  for (const AgedFile& file : files) gone += exists(folder / file.name) ? "" : file.name;
  return gone;
}

TEST_CASE("only tables of the job are deleted, and only after the rest was accepted",
          "[agent][growing]") {
  const std::vector<AgedFile> files{
      {"a.csv", "a,y\n1,1\n", 50},         {"gains.csv", "b,y\n1,1\n", 50},
      {"howto.txt", "Call Ann.\n", 50},    {"test.csv", "a,y\n1,1\n", 50},
      {"torn.csv", "a,y\n1,1\nx,1\n", 50}, {"unlabelled.csv", "a,y\n1,\n", 50},
      {"z.csv", "a,y\n2,2\n", 0}};
  for (const KeepRules& keep : {KeepRules{1}, KeepRules{0, std::chrono::hours(240)}}) {
    CHECK(deleted(files, keep, {2}) == "a.csv");
    CHECK(deleted(files, keep, {2}, false).empty());
  }
}

TEST_CASE("a number of samples deletes no file that another job may read", "[agent][growing]") {
  const auto stays = [](KeepRules keep, const std::string& other_path) {
    const test::TemporaryFolder folder;
    append(folder / "1.csv", "a,y\n1,1\n");
    make_older(folder / "1.csv", 50);
    append(folder / "2.csv", "a,y\n2,2\n");
    keep.deletes = true;
    BoardData data(folder / "*", "", keep);
    data.set_other_jobs({{"hourly", folder / other_path}});
    REQUIRE(data.load(one_column()));
    data.confirm(1);
    return exists(folder / "1.csv");
  };
  for (const char* path : {"*", ".", "./1.csv"}) CHECK(stays({1}, path));
  for (const char* path : {"2.csv", "photos"}) CHECK_FALSE(stays({1}, path));
  CHECK_FALSE(stays({0, std::chrono::hours(240)}, "*"));
}

TEST_CASE("a file stays if it is recent, or if its name or rows contradict its age",
          "[agent][growing]") {
  const std::string one = "a,y\n1,1\n", two = "a,y\n2,2\n";
  CHECK(deleted({{"1.csv", one, 0}, {"2.csv", two, 0}}, {1}, {2}).empty());
  CHECK(deleted({{"1.csv", one, 2}, {"2.csv", two, 5}}, {1}, {1}).empty());
  const auto day = [](const std::string& n) {
    return "at,a,y\n2020-01-0" + n + " 10:00,1," + n + "\n";
  };
  CHECK(deleted({{"1.csv", day("1"), 2}, {"2.csv", day("2"), 9}, {"3.csv", day("3"), 8}}, {1},
                {3}) == "2.csv");
  CHECK(deleted({{"1.csv", "at,a,y\n2999-01-01,1,1\n", 50}, {"2.csv", two, 0}},
                {0, std::chrono::hours(240)}, {2})
            .empty());
  // Two loggers, of which one has its newest row first.
  CHECK(deleted({{"east.csv", day("4") + day("1"), 9}, {"west.csv", day("2") + day("5"), 8}}, {2},
                {4, 5})
            .empty());
}

TEST_CASE("the only file with the header is not deleted", "[agent][growing]") {
  CHECK(
      deleted({{"log.csv.2", "a,y\n1,1\n", 9}, {"log.csv.1", "2,2\n", 8}, {"log.csv", "3,3\n", 0}},
              {1}, {3}) == "log.csv.1");
}

TEST_CASE("a board starts just after its log was rotated", "[agent][growing]") {
  for (const KeepRules& keep :
       {KeepRules{}, KeepRules{100}, KeepRules{0, std::chrono::hours(240)}}) {
    const test::TemporaryFolder folder;
    const auto start = [&] {
      return labels_of(BoardData(folder / "log.csv", "", keep).load(one_column()));
    };
    append(folder / "log.csv.1", "a,y\n1,1\n");
    CHECK(start() == Labels{1});
    append(folder / "log.csv", "");
    CHECK(start() == Labels{1});
    append(folder / "log.csv", "2,2\n3,");
    CHECK(start() == Labels{1, 2});
  }
}

TEST_CASE("a new picture in a subfolder of a class is noticed", "[agent][growing]") {
  const test::TemporaryFolder folder;
  const std::string picture = to_text(test::png_of(test::plain_picture(2, 2, {9})));
  std::filesystem::create_directories(folder / "4/may");
  append(folder / "4/may/a.png", picture);
  make_older(folder / "4/may", 1);
  DataSpec spec;
  spec.format = "images";
  spec.classes = 10;
  spec.input = {1, 2, 2};
  BoardData data(folder.path(), "");
  CHECK(labels_of(data.load(spec)) == Labels{4});
  append(folder / "4/may/b.png", picture);
  CHECK(labels_of(data.renew()) == Labels{4, 4});
}

TEST_CASE("a clock that is wrong deletes no data", "[agent][growing]") {
  const test::TemporaryFolder folder;
  for (const char* name : {"a.csv", "b.csv"}) {
    append(folder / name, "a,y\n1,1\n");
    make_older(folder / name, 4000);
  }
  append(folder / "c.csv", "a,y\n1,1\n");
  make_older(folder / "c.csv", 3999);
  BoardData data(folder.path(), "", {0, std::chrono::hours(24 * 90), true});
  CHECK_FALSE(data.load(one_column()));
  for (const char* name : {"a.csv", "b.csv", "c.csv"}) CHECK(exists(folder / name));
}

TEST_CASE("rows of one file are left out when they are too old", "[agent][growing]") {
  const test::TemporaryFolder folder;
  const auto days_ago = [](int days) {
    const auto now = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
    const std::chrono::year_month_day date(now - std::chrono::days(days));
    return std::to_string(static_cast<int>(date.year())) + "-" +
           std::to_string(static_cast<unsigned>(date.month())) + "-" +
           std::to_string(static_cast<unsigned>(date.day())) + " 12:00:00";
  };
  const std::string file = folder / "log.csv";
  append(file, "time,a,y\n");
  for (const int days : {40, 30, 20, 10})
    append(file, days_ago(days) + ",1," + std::to_string(days / 10) + "\n");
  BoardData data(file, "", {0, std::chrono::hours(24 * 25), true});
  CHECK(labels_of(data.load(one_column())) == Labels{2, 1});
  CHECK(exists(file));
}

}  // namespace growing_data_test
}  // namespace signet
