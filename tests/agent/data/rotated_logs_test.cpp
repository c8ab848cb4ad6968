// A board trains on the rotated versions of its log.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <map>
#include <numeric>
#include <string>
#include <vector>

#include "agent/data/board_data.hpp"
#include "core/base/random.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace rotated_logs_test {

using Labels = std::vector<std::int32_t>;
using Files = std::map<std::string, std::string>;

DataSpec labelled() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 1000;
  spec.label_column = "y";
  return spec;
}

struct Board {
  test::TemporaryFolder folder;
  std::string remarks;

  explicit Board(const Files& files) {
    for (const auto& [name, text] : files) std::ofstream(folder / name) << text;
  }
  Labels labels(const std::string& path, const DataSpec& spec = labelled()) {
    BoardData board(folder / path, "");
    const auto data = board.load(spec);
    if (!data) FAIL(data.error().message);
    CHECK(board.measure(spec));
    for (const std::string& remark : (*data)->notes().remarks) remarks += remark + "\n";
    return {(*data)->labels().begin(), (*data)->labels().end()};
  }
};

TEST_CASE("only counts and dates mark a rotated version", "[agent][rotated]") {
  CHECK(with_rotation_last("log.12.csv.gz") == "log.csv.12");
  CHECK(with_rotation_last("room-2_2024-05-31T10.csv") == "room-2.csv-2024053110");
  CHECK(with_rotation_last("log.2024.05.31.csv") == "log.csv-20240531");
  for (const std::string name : {"log.csv", "log-2.csv", "log_2.csv", "log2.csv", "log.csv.1",
                                 "log.old.csv", "log-209999.csv", "2024-05-31.csv", ".1.csv"})
    CHECK(with_rotation_last(name) == name);
}

TEST_CASE("each row of a rotated log is read once and in order", "[agent][rotated][slow]") {
  for (std::uint64_t seed = 0; seed < 120; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const std::uint64_t versions = 1 + rng.below(12), style = seed % 5, headers = rng.below(3);
    Files files{{"log-2.txt", "other\n"}};
    std::string text;
    std::int32_t rows = 0;
    for (std::uint64_t age = versions + 1; age-- > 0;) {
      const std::string count = std::to_string(age), day = std::to_string(28 - age);
      const std::vector<std::string> names{"log.csv." + count, "log." + count + ".csv",
                                           "log.csv-202405" + day, "log-2024-05-" + day + ".csv",
                                           "log.csv.2024-05-" + day};
      // Otherwise, the last file was copied but not truncated.
      if (text.empty() || rng.below(4) != 0)
        text = text.empty() || rng.below(2) < headers ? "a,y\n" : "";
      for (std::uint64_t n = 1 + rng.below(3); n > 0; --n)
        text += "1," + std::to_string(rows++) + "\n";
      files[age == 0 ? "log.csv" : names[style]] = text;
    }
    Labels all(static_cast<std::size_t>(rows));
    std::iota(all.begin(), all.end(), 0);
    Board board(files);
    for (const char* path : {"log.csv", "", "*.csv", "log*.csv*"}) CHECK(board.labels(path) == all);
  }
}

TEST_CASE("other logs and the parts of a table are no rotated versions", "[agent][rotated]") {
  const std::string one = "a,y\n1,1\n", two = "a,y\n2,2\n";
  CHECK(Board({{"log.csv", one}, {"log-2.csv", two}}).labels("log.csv") == Labels{1});
  CHECK(Board({{"p.1.csv", one}, {"p.2.csv", two}, {"p.3.csv", two}}).labels("") ==
        Labels{1, 2, 2});
  CHECK(Board({{"log.2.csv", one}, {"log.1.csv", two}}).labels("log.csv") == Labels{1, 2});
}

TEST_CASE("a rotated file that does not fit is left out with a remark", "[agent][rotated]") {
  for (const char* misfit : {"b,y\n1,9\n", "a,b,y\n1,1,9\n", "a\n1\n", "a,y\nx,9\ny,9\n", "1,9\n",
                             "\x1f\x8b\x08 damaged"}) {
    INFO(misfit);
    Board board({{"log.csv.2", misfit}, {"log.csv.1", "y,a\n1,1\n"}, {"log.csv", "a,y\n2,2\n"}});
    CHECK(board.labels("log.csv") == Labels{1, 2});
    CHECK(board.remarks.find("log.csv.2 is left out") != std::string::npos);
  }
  // The rotated file does not hide a broken log.
  const Board broken({{"log.csv.1", "a,y\n1,1\n"}, {"log.csv", "a,b\n2,2\n"}});
  CHECK_FALSE(BoardData(broken.folder / "log.csv", "").load(labelled()));
}

TEST_CASE("a time series follows its dates if the counts go upwards", "[agent][rotated]") {
  const auto day = [](int number) {
    const std::string start = "2024-05-0" + std::to_string(number);
    const std::string end = ":00,1," + std::to_string(number) + "\n";
    return "at,a,y\n" + start + " 10" + end + start + " 11" + end;
  };
  DataSpec spec = labelled();
  spec.series.rows = 2;
  for (const int older : {1, 2})
    CHECK(Board({{"log.1.csv", day(older)}, {"log.2.csv", day(3 - older)}, {"log.csv", day(3)}})
              .labels("log.csv", spec) == Labels{1, 2, 3});
}

TEST_CASE("nothing is deleted because of a file that data.path does not name, or that is left out",
          "[agent][rotated]") {
  const std::string row = "a,y\n1,1\n", other = "a,y\n2,2\n";
  for (const Files& files : {Files{{"log.1.csv", other}, {"log.csv.2", "a,y\n3,3\n"}},
                             Files{{"log.csv.1", "b,y\n1,1\n"}, {"log.csv.2", other}}}) {
    const Board board(files);
    std::ofstream(board.folder / "log.csv") << row;
    int days = 0;
    for (const auto& [name, text] : files)
      std::filesystem::last_write_time(
          board.folder / name,
          std::filesystem::file_time_type::clock::now() - std::chrono::days(days += 5));
    BoardData data(board.folder / "log.csv", "", {2, {}, true});
    const auto loaded = data.load(labelled());
    REQUIRE(loaded);
    data.confirm((*loaded)->size());
    for (const auto& [name, text] : files) CHECK(exists(board.folder / name));
  }
}

TEST_CASE("the data of another path replace those of the last job", "[agent][rotated]") {
  const Board board({{"a.csv", "a,y\n1,1\n"}, {"b.csv", "a,y\n2,2\n"}});
  BoardData data(board.folder / "a.csv", "");
  REQUIRE(data.load(labelled()));
  data.use_path(board.folder / "b.csv");
  const auto second = data.load(labelled());
  REQUIRE(second);
  CHECK((*second)->labels()[0] == 2);
}

}  // namespace rotated_logs_test
}  // namespace signet
