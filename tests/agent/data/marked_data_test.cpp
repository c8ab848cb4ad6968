// A board's data with a table of periods. The log has a file for each of 20 days, and a row each
// hour, whose column x counts the hours.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "agent/data/board_data.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::marked_data_test {

namespace fs = std::filesystem;
using std::chrono::hours;

constexpr int kDays = 20, kHours = 24 * kDays;

struct MarkedLog {
  test::TemporaryFolder folder;
  // Half an hour keeps the rows away from the limit of data.keep.
  std::int64_t end_s =
      std::chrono::system_clock::now().time_since_epoch() / std::chrono::seconds(1) + 1800;

  MarkedLog() {
    for (int day = 0; day < kDays; ++day) {
      std::string text = "time,x\n";
      for (int hour = 24 * day; hour < 24 * (day + 1); ++hour)
        text += time_of(hour) + "," + std::to_string(hour) + "\n";
      std::ofstream(file_of(day)) << text;
      fs::last_write_time(file_of(day),
                          fs::file_time_type::clock::now() - hours(24 * (kDays - 1 - day)));
    }
  }

  std::string time_of(int hour) const {
    return std::to_string(end_s - std::int64_t{3600} * (kHours - hour));
  }
  std::string file_of(int day) const {
    return folder / ("day" + std::to_string(10 + day) + ".csv");
  }
  std::string line(int from, int to, const std::string& label) const {
    return time_of(from) + "," + time_of(to) + "," + label + "\n";
  }
  void mark(const std::string& lines) const {
    std::ofstream(folder / "periods.labels") << "from,to,label\n" << lines;
  }
  std::vector<int> days_on_disk() const {
    std::vector<int> days;
    for (int day = 0; day < kDays; ++day)
      if (fs::exists(file_of(day))) days.push_back(day);
    return days;
  }
};

DataSpec job_of(bool faults) {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = {"x"};
  spec.outliers = OutlierRule::Keep;
  if (!faults) return spec;
  spec.classes = 1000;
  spec.gathers_classes = true;
  spec.normal_class = "normal";
  return spec;
}

std::ptrdiff_t clogs_in(const Dataset& data) {
  return data.notes().classes.at(0) == "clog" ? std::ranges::count(data.labels(), 0) : 0;
}

TEST_CASE("data.keep keeps a labelled period and a day around it", "[periods]") {
  const MarkedLog log;
  log.mark(log.line(100, 103, "clog") + log.line(250, 260, ""));
  std::vector<float> expected;
  for (int hour = 0; hour < kHours; ++hour)
    if ((hour >= 76 && hour < 127) || hour >= kHours - 48)
      expected.push_back(static_cast<float>(hour));
  for (const KeepRules keep : {KeepRules{.age = hours(48)}, KeepRules{.samples = 48}}) {
    const auto data = BoardData(log.folder.path(), "", keep).load(job_of(true));
    REQUIRE(data);
    CHECK(test::raw_features(**data) == expected);
    CHECK(clogs_in(**data) == 3);
  }
}

TEST_CASE("data.keep keeps only the normal periods of an anomaly job", "[periods]") {
  const MarkedLog log;
  log.mark(log.line(100, 103, "normal") + log.line(250, 260, "clog"));
  DataSpec job = job_of(false);
  job.series.rows = 8;
  job.series.derive = Derive::Running;
  for (const KeepRules keep : {KeepRules{.age = hours(48)}, KeepRules{.samples = 48}}) {
    const auto data = BoardData(log.folder.path(), "", keep).load(job);
    REQUIRE(data);
    CHECK((*data)->size() == 24 + 3 + 24 + 48);
    CHECK(std::ranges::count((*data)->origins().marks.is_marked, true) == 3);
  }
}

TEST_CASE("data.delete_old spares the files of a labelled period, whichever job runs",
          "[periods]") {
  for (const bool faults : {true, false})
    for (const KeepRules keep : {KeepRules{0, hours(47), true}, KeepRules{48, {}, true}}) {
      const MarkedLog log;
      log.mark(log.line(100, 103, "clog"));
      BoardData board(log.folder.path(), "", keep);
      board.confirm((*board.load(job_of(faults)))->size());
      CHECK(log.days_on_disk() == std::vector{3, 4, 5, 18, 19});
    }
}

TEST_CASE("data.delete_old deletes nothing while the table of periods is unreadable", "[periods]") {
  const MarkedLog log;
  std::ofstream(log.folder / "periods.labels") << "form,to,label\n" << log.line(100, 103, "clog");
  BoardData board(log.folder.path(), "", {0, hours(47), true});
  board.confirm((*board.load(job_of(false)))->size());
  CHECK(log.days_on_disk().size() == kDays);
}

TEST_CASE("a new, changed or deleted table of periods counts like new rows", "[periods]") {
  const MarkedLog log;
  BoardData board(log.folder.path(), "");
  CHECK(clogs_in(**board.load(job_of(true))) == 0);
  log.mark(log.line(100, 103, "clog"));
  CHECK(clogs_in(**board.renew()) == 3);
  CHECK(*board.renew() == nullptr);
  log.mark(log.line(100, 103, "clog") + log.line(200, 202, "clog"));
  CHECK(clogs_in(**board.load(job_of(true))) == 5);
  log.mark("soon,,clog\n");
  CHECK_FALSE(board.renew());
  fs::remove(log.folder / "periods.labels");
  CHECK(clogs_in(**board.renew()) == 0);
}

TEST_CASE("a service's saved copy of its data follows the table of periods", "[periods]") {
  const MarkedLog log;
  const test::TemporaryFolder state;
  ::setenv("STATE_DIRECTORY", state.path().c_str(), 1);
  log.mark(log.line(100, 103, "clog"));
  CHECK(clogs_in(**BoardData(log.folder.path(), "", {}, 1000).load(job_of(true))) == 3);
  CHECK(fs::exists(state / "data.cache"));
  BoardData restarted(log.folder.path(), "", {}, 1000);
  const auto restored = restarted.load(job_of(true));
  REQUIRE(restored);
  CHECK(clogs_in(**restored) == 3);
  const SampleMarks& marks = (*restored)->origins().marks;
  CHECK(std::count(marks.is_marked.begin(), marks.is_marked.end(), true) == 3);
  CHECK(marks.groups.size() == (*restored)->size());
  log.mark(log.line(100, 104, "clog") + "\n");
  CHECK(clogs_in(**restarted.load(job_of(true))) == 4);
  ::unsetenv("STATE_DIRECTORY");
}

}  // namespace signet::marked_data_test
