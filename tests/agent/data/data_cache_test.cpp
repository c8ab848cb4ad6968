#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <numeric>

#include "agent/data/board_data.hpp"
#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/input/row_codec.hpp"
#include "core/input/sizes.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::data_cache_test {

namespace fs = std::filesystem;

constexpr std::uint64_t kMemory = 100'000, kRows = 7001;

DataSpec vibration() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = kClassesMax;
  spec.gathers_classes = true;
  spec.label_column = "state";
  spec.series.rows = 256;
  spec.series.step = 100;
  spec.series.derive = Derive::Statistics;
  spec.series.stretch_ms = 60'000;
  return spec;
}

/// Rows with gaps in their values, and some unreadable ones.
std::string line_of(std::uint64_t row) {
  const auto cell = [&](std::uint64_t column) {
    return row % 97 == column ? "," : "," + std::to_string(mix(row, column) % 1000);
  };
  if (row % 3000 == 2999) return "torn\n";
  return std::to_string(1'700'000'000 + row) + cell(0) + cell(1) +
         (row / 900 % 2 == 0 ? ",ok\n" : ",bad\n");
}

/// Two seconds of noise at 16 kHz, in Sun's format.
std::string sound_of(std::uint64_t seed) {
  std::string file(".snd\0\0\0\x18\0\0\xfa\0\0\0\0\3\0\0\x3e\x80\0\0\0\1", 24);
  for (std::uint64_t i = 0; i < 64'000; ++i) file += static_cast<char>(mix(seed, i));
  return file;
}

std::uint64_t digest_of(const Dataset& data) {
  std::vector<std::size_t> all(data.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  Batch batch;
  data.gather(all, {}, batch);
  std::uint64_t sum = mix(digest(batch.features), digest(batch.targets));
  for (std::size_t i = 0; i < data.periods().size(); ++i)
    for (const std::int64_t number : data.periods()[i].to_numbers())
      sum = mix(sum, static_cast<std::uint64_t>(number));
  return mix(sum,
             digest(std::as_bytes(data.labels()), std::as_bytes(std::span(data.origins().ms))));
}

struct Nights {
  test::TemporaryFolder data, state;
  DataSpec spec = vibration();

  Nights() { ::setenv("STATE_DIRECTORY", state.path().c_str(), 1); }
  ~Nights() { ::unsetenv("STATE_DIRECTORY"); }

  void append(const std::string& name, const std::string& text) const {
    fs::create_directories(fs::path(data / name).parent_path());
    std::ofstream(data / name, std::ios::app) << text;
  }
  void add_days(std::uint64_t first, std::uint64_t end) const {
    for (std::uint64_t day = first; day < end; ++day) {
      std::string text = "time,x,y,state\n";
      for (std::uint64_t row = 0; row < kRows; ++row)
        text += line_of(day * kRows + row) + (row == 500 ? "Total,1,2,\n" : "");
      append("day" + std::to_string(day) + ".csv", text);
    }
  }
  std::uint64_t cached_bytes() const {
    std::uint64_t bytes = 0;
    for (const auto& file : fs::directory_iterator(state.path())) bytes += file.file_size();
    return bytes;
  }
  /// Starts a board, and compares its samples with those of a reading without cache and limit.
  std::shared_ptr<const Dataset> check() const {
    BoardData board(data.path(), "", {}, kMemory);
    CHECK(*board.measure(spec) == *measure_data(spec, data.path(), plain_files()));
    const auto cached = board.load(spec);
    if (!cached) FAIL(cached.error().message);
    const auto plain = load_dataset(spec, data.path(), Part::Train, plain_files());
    CHECK(digest_of(**cached) == digest_of(*plain));
    CHECK((*cached)->notes().remarks == plain->notes().remarks);
    CHECK((*cached)->notes() == plain->notes());
    return *cached;
  }
  /// True if a board does not notice a change that keeps the file's size and time.
  bool skips(const std::string& name) const {
    const std::uint64_t before = digest_of(*check());
    const Bytes whole = *read_file(data / name);
    const auto changed = fs::last_write_time(data / name);
    const auto put = [&](const Bytes& bytes) {
      std::ofstream(data / name) << to_text(bytes);
      fs::last_write_time(data / name, changed);
    };
    Bytes other = whole;
    std::fill(other.end() - 2000, other.end() - 1900, std::byte{'1'});
    put(other);
    const std::uint64_t after = digest_of(**BoardData(data.path(), "", {}, kMemory).load(spec));
    put(whole);
    return before == after;
  }
  void damage(const std::function<void(Bytes&)>& change) const {
    for (const auto& file : fs::directory_iterator(state.path())) {
      Bytes bytes = *read_file(file.path());
      change(bytes);
      std::ofstream(file.path()) << to_text(bytes);
    }
  }
};

TEST_CASE("the cache of a log changes no sample, whatever happens to its files", "[agent]") {
  const Nights nights;
  nights.add_days(0, 3);
  CHECK(nights.check()->notes().series.find("from 1 series") != std::string::npos);
  const std::uint64_t first = nights.cached_bytes();
  CHECK(nights.skips("day1.csv"));
  CHECK_FALSE(nights.skips("day2.csv"));
  CHECK(nights.cached_bytes() < first + first / 100);
  nights.add_days(3, 4);
  nights.check();
  CHECK(nights.cached_bytes() < first * 3 / 2);
  // An outlier, which later becomes an ordinary value.
  nights.append("day1.csv", "1700014001,90000,1,ok\n");
  nights.check();
  for (std::uint64_t row = 0; row < 400; ++row)
    nights.append("day3.csv", std::to_string(1'700'028'004 + row) + ",80000,1,new\n");
  nights.check();
  fs::remove(nights.data / "day0.csv");
  nights.check();
  nights.append("day0.csv", "time,y,x,state\n" + line_of(kRows - 2) + line_of(kRows - 1));
  nights.check();
}

TEST_CASE("a cache loses the rows of deleted files, and only its owner can read it", "[agent]") {
  Nights nights;
  nights.spec.series.rows = 16;
  nights.add_days(1, 4);
  std::string text = "time,x,y,state\n";
  for (int row = 0; row < 20; ++row) text += std::to_string(1'700'000'000 + row) + ",1,2,secret\n";
  nights.append("day0.csv", text);
  fs::last_write_time(nights.data / "day0.csv",
                      fs::file_time_type::clock::now() - std::chrono::days(2));
  nights.check();
  const fs::path cache = fs::directory_iterator(nights.state.path())->path();
  const auto has_secret = [&] {
    return to_text(*read_file(cache)).find("secret") != std::string::npos;
  };
  CHECK(has_secret());
  CHECK(fs::status(cache).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
  fs::remove(nights.data / "day0.csv");
  nights.check();
  CHECK_FALSE(has_secret());
  CHECK(nights.skips("day1.csv"));
  // The rest is too small for a cache.
  for (const char* name : {"day1.csv", "day2.csv", "day3.csv"}) fs::remove(nights.data / name);
  nights.append("day0.csv", text);
  nights.check();
  CHECK(nights.cached_bytes() == 0);
}

TEST_CASE("another job gets its own samples from a cached log", "[agent]") {
  Nights nights;
  nights.add_days(0, 2);
  nights.check();
  nights.spec.missing_codes = {"7"};
  nights.check();
  nights.spec.series.rows = 300;
  nights.check();
  nights.spec.classes = 0;
  nights.spec.gathers_classes = false;
  nights.spec.label_column.clear();
  nights.spec.table.categories = {{"state", {"bad", "ok"}}};
  for (const char* target : {"x", "x", "y"}) {
    nights.spec.target_columns = {target};
    nights.check();
  }
}

TEST_CASE("a damaged cache of a log is built again", "[agent]") {
  const Nights nights;
  nights.add_days(0, 2);
  nights.check();
  nights.damage([](Bytes& bytes) { bytes[bytes.size() - 99] ^= std::byte{1}; });
  CHECK(nights.skips("day0.csv"));
  nights.damage([](Bytes& bytes) { bytes[3] ^= std::byte{1}; });
  CHECK(nights.skips("day0.csv"));
  nights.damage([](Bytes& bytes) { bytes.pop_back(); });
  CHECK(nights.skips("day0.csv"));
}

TEST_CASE("the features of a sound are written once, even if they exceed the memory", "[agent]") {
  Nights nights;
  nights.spec = DataSpec();
  nights.spec.format = "audio";
  nights.spec.classes = 2;
  nights.spec.unreadable_max = 0.5;
  for (std::uint64_t i = 0; i < 12; ++i)
    nights.append(std::to_string(i % 2) + "/" + std::to_string(i) + ".au", sound_of(i));
  nights.append("0/broken.au", "no sound");
  nights.append("0/cut.au", sound_of(20).substr(0, 50'000));
  CHECK(nights.skips("1/5.au"));
  const std::uint64_t first = nights.cached_bytes();
  nights.append("0/00.au", sound_of(21));
  const auto data = nights.check();
  CHECK(data->in_file());
  CHECK(nights.cached_bytes() < first + first / 10);
  const std::uint64_t before = digest_of(*data);
  fs::remove(fs::directory_iterator(nights.state.path())->path());
  // This reading adds nothing to the cache.
  const auto beside = BoardData("", "", {}, kMemory).load_beside(nights.data.path(), nights.spec);
  CHECK(digest_of(*beside->data) == before);
  nights.check();
  nights.damage([](Bytes& bytes) { bytes[bytes.size() - 99] ^= std::byte{1}; });
  nights.check();
  CHECK(digest_of(*data) == before);
}

TEST_CASE("a board keeps the samples that it has measured, if the sizes suit them", "[agent]") {
  const Nights nights;
  nights.add_days(0, 1);
  BoardData board(nights.data.path(), "");
  DataSpec sized = nights.spec;
  sized.classes = 2;
  sized.input = {board.measure(nights.spec)->shape[0] + 1};
  CHECK(board.load(sized).error().message.find("but the model has") != std::string::npos);
  sized.input = board.measure(nights.spec)->shape;
  nights.add_days(1, 2);
  CHECK((*board.load(sized))->notes().lines == kRows);
  CHECK((*board.renew())->notes().lines == 2 * kRows);
}

TEST_CASE("a long table with its newest row first gives the samples of its reverse", "[agent]") {
  const Nights nights;
  nights.add_days(0, 1);
  const std::uint64_t forwards = digest_of(*nights.check());
  std::string text = "time,x,y,state\n";
  for (std::uint64_t row = kRows; row-- > 0;) text += line_of(row);
  std::ofstream(nights.data / "day0.csv") << text;
  CHECK(digest_of(*nights.check()) == forwards);
}

TEST_CASE("caches keep to their limits", "[agent]") {
  const test::TemporaryFolder folder;
  DataWriteBudget ample, tight(100);
  const Bytes bytes(100);
  const auto kept_of_three = [&](std::uint64_t name, DataWriteBudget* budget,
                                 std::uint64_t memory) {
    RecordLog log = *RecordLog::open(folder.path(), name, budget, memory);
    return std::ranges::count_if(std::vector{1U, 2U, 3U},
                                 [&](unsigned key) { return log.put(key, bytes).has_value(); });
  };
  CHECK(kept_of_three(0, nullptr, 1000) == 0);
  CHECK(kept_of_three(1, &tight, 1000) == 1);
  CHECK(kept_of_three(2, &ample, 50) == 2);
  for (std::uint64_t name = 3; name < 12; ++name) CHECK(kept_of_three(name, &ample, 1000) == 3);
  RecordLog writer = *RecordLog::open(folder.path(), 11, &ample, 1000);
  CHECK(kept_of_three(11, &ample, 1000) == 0);
  CHECK(names_in(folder.path(), "")->size() == 8);
  writer.forget_unused(true);
  CHECK(names_in(folder.path(), "")->size() == 7);
}

TEST_CASE("an encoded row that is cut short is refused", "[agent]") {
  const std::vector<float> values{1, 2};
  RowEncoder encoder;
  encoder.add({.line = 5, .features = std::span(values), .time = WrittenTime(), .group = "pump"});
  for (std::size_t size = 1; size < encoder.bytes().size(); ++size)
    CHECK(decode_rows(encoder.bytes().first(size), [](InputRow&) { return Status(); })
              .error()
              .message.find("are damaged") != std::string::npos);
}

}  // namespace signet::data_cache_test
