// data.delete_old with seeded logs, whose rows have their numbers as labels.
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "agent/data/board_data.hpp"
#include "core/base/random.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::retention_test {

namespace fs = std::filesystem;
using Numbers = std::set<std::int32_t>;

constexpr int kDays = 24, kRowsPerDay = 12, kRows = kDays * kRowsPerDay,
              kStepS = 86'400 / kRowsPerDay;

enum class Layout { Downloads, Rotation, TwoLoggers };

/// A log that ends now. Each file was last written with its newest row.
struct Log {
  test::TemporaryFolder folder;
  std::int64_t now_s =
      std::chrono::system_clock::now().time_since_epoch() / std::chrono::seconds(1);

  void write(const std::string& name, int first, int end, int step = 1) const {
    fs::create_directories(fs::path(folder / name).parent_path());
    std::string text = "time,x,y\n";
    for (int row = first; row < end; row += step)
      text += std::to_string(now_s - std::int64_t{kRows - row} * kStepS) + "," +
              std::to_string(row % 7) + "," + std::to_string(row) + "\n";
    std::ofstream(folder / name) << text;
    fs::last_write_time(folder / name, fs::file_time_type::clock::now() -
                                           std::chrono::seconds((kRows - end) * kStepS));
  }

  void fill(Layout layout, Rng& rng) const {
    const auto below = [&](int end) {
      return static_cast<int>(rng.below(static_cast<unsigned>(end)));
    };
    const int span = 1 + below(6);
    for (int day = 1; day <= kDays; ++day) {
      const int end = day * kRowsPerDay, first = std::max(0, end - (span + below(2)) * kRowsPerDay);
      const std::string number = std::to_string(100 + day);
      if (layout == Layout::Downloads) write("export-" + number + ".csv", first, end);
      if (layout == Layout::Rotation)
        write(day == kDays ? "log.csv" : "log.csv." + std::to_string(kDays - day),
              std::max(0, end - kRowsPerDay - span + 1), end);
      if (layout != Layout::TwoLoggers) continue;
      write("hall-" + number + ".csv", end - kRowsPerDay, end, 2);
      if (day % 4 == 0) write("shed-" + number + ".csv", end - 4 * kRowsPerDay + 1, end, 2);
    }
  }

  Numbers rows_on_disk() const {
    Numbers rows;
    for (const auto& entry : fs::directory_iterator(folder.path())) {
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);)
        if (line != "time,x,y") rows.insert(std::stoi(line.substr(line.rfind(',') + 1)));
    }
    return rows;
  }

  /// Returns the labels of a run's samples.
  Numbers train(KeepRules keep, std::size_t window = 0) const {
    DataSpec spec;
    spec.format = "csv";
    spec.classes = kRows;
    spec.label_column = "y";
    spec.series.rows = window;
    keep.deletes = true;
    BoardData board(folder.path(), "", keep);
    const auto data = board.load(spec);
    if (!data) FAIL(data.error().message);
    board.confirm((*data)->size());
    Numbers labels((*data)->labels().begin(), (*data)->labels().end());
    CHECK(labels.size() == (*data)->size());
    return labels;
  }
};

Numbers newest(int count) {
  Numbers rows;
  for (int row = kRows - count; row < kRows; ++row) rows.insert(row);
  return rows;
}

TEST_CASE("no row that data.keep retains is deleted, and the oldest ones are", "[agent][slow]") {
  for (std::uint64_t seed = 0; seed < 90; ++seed) {
    INFO("seed " << seed);
    Rng rng(seed);
    const Log log;
    log.fill(static_cast<Layout>(seed % 3), rng);
    const int kept = 1 + static_cast<int>(rng.below(kRows / 3));
    const KeepRules keep = seed % 2 == 0
                               ? KeepRules{static_cast<std::uint64_t>(kept)}
                               : KeepRules{0, std::chrono::seconds(kept * kStepS + kStepS / 2)};
    CHECK(log.train(keep) == newest(kept));
    const Numbers left = log.rows_on_disk();
    CHECK(std::ranges::includes(left, newest(kept)));
    CHECK_FALSE(left.contains(0));
    CHECK(log.train(keep) == newest(kept));
  }
}

TEST_CASE("data.keep counts windows that are longer than a file", "[agent]") {
  const Log log;
  for (int day = 1; day <= kDays - 3; ++day)
    log.write(std::to_string(100 + day) + ".csv", (day - 1) * kRowsPerDay, day * kRowsPerDay);
  log.write("200.csv", kRows - 3 * kRowsPerDay, kRows);
  CHECK(log.train({100}, 30) == newest(100));
  CHECK(std::ranges::includes(log.rows_on_disk(), newest(129)));
  CHECK_FALSE(log.rows_on_disk().contains(0));
}

TEST_CASE("a folder of old months beside the log is read, but not deleted", "[agent]") {
  const Log log;
  log.write("2024-01/old.csv", 0, 20);
  log.write("a.csv", 20, 40);
  log.write("b.csv", 40, kRows);
  CHECK(log.train({kRows}) == newest(kRows));
  CHECK(log.train({10}) == newest(10));
  CHECK(fs::exists(log.folder / "2024-01/old.csv"));
  CHECK_FALSE(fs::exists(log.folder / "a.csv"));
}

}  // namespace signet::retention_test
