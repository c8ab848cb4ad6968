// Seeded logs with jitter, outages, equal times and several devices, against a plain reference.
#include <random>

#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace resampling_test {

constexpr std::int64_t kStart = 1'746'057'600, kHour = 3600, kDay = 24 * kHour;  // in seconds

struct Point {
  std::int64_t second = 0;
  float value = 0;
  bool operator==(const Point&) const = default;
};
using Log = std::vector<Point>;
using Devices = std::map<std::string, Log>;

/// The reference: looks up the value of each second, and averages those of each interval. A silence
/// of over `outage` seconds has values only in the interval in which it begins.
Log plain_means(const Log& log, std::int64_t interval, std::int64_t outage) {
  std::map<std::int64_t, std::pair<double, std::int64_t>> sums;
  for (std::size_t i = 0; i + 1 < log.size(); ++i) {
    std::int64_t end = log[i + 1].second;
    if (end - log[i].second > outage) end = (log[i].second / interval + 1) * interval;
    for (std::int64_t second = log[i].second; second < end; ++second) {
      auto& [sum, count] = sums[second / interval * interval];
      sum += double{log[i].value};
      ++count;
    }
  }
  Log means;
  for (const auto& [start, of] : sums)
    if (2 * of.second >= interval && start + interval <= log.back().second)
      means.push_back({start, static_cast<float>(of.first / static_cast<double>(of.second))});
  return means;
}

struct Dice {
  std::mt19937 engine;
  explicit Dice(unsigned seed) : engine(seed) {}
  std::int64_t between(std::int64_t low, std::int64_t high) {
    return low + static_cast<std::int64_t>(engine()) % (high - low + 1);
  }
  float value() { return static_cast<float>(between(100, 200)); }
  void append(Log& log, std::int64_t from, std::int64_t to, std::int64_t low, std::int64_t high) {
    for (; from < to; from += between(low, high)) log.push_back({from, value()});
  }
};

std::string line_of(const Point& point, const std::string& name) {
  return std::to_string(kStart + point.second) + "," + name + "," +
         std::to_string(static_cast<int>(point.value)) + "\n";
}

std::string table_of(const Devices& devices, bool is_long = false) {
  std::multimap<std::int64_t, std::string> lines;
  for (const auto& [name, log] : devices)
    for (const Point& point : log)
      lines.emplace(point.second, line_of(point, is_long ? name + ",x" : name));
  std::string text = is_long ? "time,device,sensor,value\n" : "time,device,x\n";
  for (const auto& [second, line] : lines) text += line;
  return text;
}

DataSpec single_rows(std::int64_t interval) {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = {"x"};
  spec.table.resampling = Resampling::Means;
  spec.table.interval_ms = 1000 * interval;
  spec.series.group_column = "device";
  return spec;
}

DataSpec forecast(std::int64_t interval, bool has_interval = true) {
  DataSpec spec = single_rows(has_interval ? interval : 0);
  spec.target_columns = {"x"};
  spec.series.rows = 3;
  spec.series.derive = Derive::Changes;
  spec.series.ahead_ms = spec.series.row_interval_ms = 1000 * interval;
  return spec;
}

/// The rows that reach the samples. Their times must rise.
struct Rows final : RowSink {
  Devices devices;
  std::vector<std::uint64_t> lines;
  std::string remarks;

  Rows(const DataSpec& spec, const std::string& text) {
    const DataFiles files = text_files({{"t", text}});
    Reading reading{spec, files};
    if (const Status read = read_rows(reading, {{{"t"}}}, *this); !read)
      remarks = "error: " + read.error().message;
    for (const std::string& remark : reading.found.notes.remarks) remarks += remark;
  }
  Status begin(const RowLayout& /*layout*/) override { return {}; }
  Status add(InputRow& row) override {
    Log& log = devices[std::string(row.group)];
    const std::int64_t second = row.time.value_or(WrittenTime()).latest_utc_ms(0) / 1000 - kStart;
    if (!log.empty() && second <= log.back().second) FAIL("the time does not rise at " << second);
    log.push_back({second, std::get<std::span<const float>>(row.features)[0]});
    lines.push_back(row.line);
    return {};
  }
};

Log rows_of(const DataSpec& spec, const Log& log) {
  return Rows(spec, table_of({{"a", log}})).devices["a"];
}

Log part_of(Log log, std::int64_t from, std::int64_t to) {
  std::erase_if(log, [&](const Point& point) { return point.second < from || point.second >= to; });
  return log;
}

void check_near(const Log& found, const Log& expected) {
  REQUIRE(found.size() == expected.size());
  REQUIRE_FALSE(found.empty());
  CHECK(std::ranges::equal(found, expected, [](const Point& a, const Point& b) {
    return a.second == b.second && std::abs(a.value - b.value) < 1e-3F;
  }));
}

TEST_CASE("uneven devices with outages get the means of the reference", "[resampling]") {
  for (unsigned seed = 0; seed < 6; ++seed) {
    Dice dice(seed);
    Devices devices;
    for (const char* name : {"cellar", "hall"})
      for (std::int64_t part = 0, from = 0; part < 3;
           ++part, from += dice.between(3, 14) * kDay + 7 * kHour)
        dice.append(devices[name], from, from + 10 * kHour, 60, 600);
    for (const bool is_long : {false, true})
      for (const DataSpec& spec : {forecast(1800), single_rows(1800)}) {
        INFO("seed " << seed << ", long " << is_long << ", forecast " << spec.series.forecasts());
        Rows rows(spec, table_of(devices, is_long));
        for (const auto& [name, log] : devices) {
          Log expected = plain_means(log, 1800, kHour), found = rows.devices[name];
          if (!spec.series.forecasts()) found.pop_back();  // the open interval
          check_near(found, expected);
        }
        CHECK(rows.remarks.empty());
      }
  }
}

TEST_CASE("rows with delays of up to half an interval pass through", "[resampling]") {
  for (unsigned seed = 0; seed < 30; ++seed) {
    Dice dice(seed);
    Log log;
    for (std::int64_t minute = 0; minute < 1000; ++minute)
      if (minute % 97 != 50) log.push_back({60 * minute + dice.between(0, 29), dice.value()});
    Rows rows(forecast(60, seed % 2 == 0), table_of({{"a", log}}));
    CHECK(rows.devices["a"] == log);
    CHECK(rows.lines.back() == log.size() + 1);
  }
}

TEST_CASE("longer delays give means, and do not switch back", "[resampling]") {
  for (unsigned seed = 0; seed < 30; ++seed) {
    Dice dice(seed);
    Log log;
    for (std::int64_t minute = 0; minute < 1000; ++minute)
      log.push_back({60 * minute + dice.between(0, 55), dice.value()});
    const Log rows = rows_of(forecast(60, seed % 2 == 0), log);
    CHECK(rows.size() >= 998);
    check_near(part_of(rows, 2 * kHour, kDay),
               part_of(plain_means(log, 60, kHour), 2 * kHour, kDay));
  }
}

TEST_CASE("a log whose rate changes gets means only while it is fast", "[resampling]") {
  for (unsigned seed = 0; seed < 10; ++seed) {
    Dice dice(seed);
    Log log;
    for (std::int64_t hour = 0; hour < 3; ++hour)
      dice.append(log, hour * kHour + dice.between(0, 59), (hour + 1) * kHour, hour == 1 ? 5 : 60,
                  hour == 1 ? 15 : 60);
    const Log rows = rows_of(forecast(60, seed % 2 == 0), log);
    CHECK(part_of(rows, 0, kHour) == part_of(log, 0, kHour));
    check_near(part_of(rows, 4000, 7200), part_of(plain_means(log, 60, kHour), 4000, 7200));
    CHECK(part_of(rows, 9000, kDay) == part_of(log, 9000, kDay));
    CHECK(part_of(rows, 7200, kDay).size() == 60);
  }
}

TEST_CASE("rows with equal times give one row, with their mean", "[resampling]") {
  Dice dice(1);
  Log six, doubled, even;
  dice.append(even, 0, kHour, 60, 60);
  for (const auto& [second, value] : even) {
    for (const float more : {-9.0F, -2.0F, 0.0F, 1.0F, 3.0F, 7.0F})
      six.push_back({second, value + more});
    doubled.insert(doubled.end(), second == 600 ? 2 : 1, {second, value});
  }
  Rows rows(forecast(60), table_of({{"a", six}}));
  check_near(rows.devices["a"], part_of(even, 0, kHour - 60));
  CHECK(rows.remarks.starts_with("300 of 360 readings have the time of the previous one"));
  CHECK(rows_of(forecast(60), doubled) == even);
}

TEST_CASE("a forecast fills nights, but no outage at dusk and no day between sessions",
          "[resampling]") {
  Dice dice(2);
  Log days, sessions;
  for (const std::int64_t day : {0, 1, 2, 3, 4, 11, 12}) {
    dice.append(days, day * kDay + 6 * kHour, day * kDay + 18 * kHour, 60, 600);
    dice.append(sessions, day * kDay, day * kDay + kHour, 60, 600);
  }
  const Log rows = rows_of(forecast(1800), days);
  CHECK(part_of(rows, 2 * kDay, 4 * kDay).size() == 96);
  CHECK(part_of(rows, 4 * kDay + 18 * kHour, 11 * kDay).empty());
  CHECK(part_of(rows_of(single_rows(1800), days), 2 * kDay, 4 * kDay).size() == 48);
  check_near(rows_of(forecast(1800), sessions), plain_means(sessions, 1800, kHour));
}

TEST_CASE("sessions of a regular sensor are not joined, even if some end near 0", "[resampling]") {
  Log log;
  for (std::int64_t day = 0; day < 20; ++day) {
    Dice(1).append(log, day * kDay, day * kDay + 600, 10, 10);
    if (day % 4 == 3) log.back().value = 0;
  }
  for (const bool is_long : {false, true})
    check_near(Rows(forecast(60), table_of({{"a", log}}, is_long)).devices["a"],
               plain_means(log, 60, kHour));
}

TEST_CASE("a device that mostly rests keeps its state, and the share is named", "[resampling]") {
  Dice dice(3);
  Log log;
  for (std::int64_t from = 0; from < 9 * kDay; from += dice.between(4 * kHour, 9 * kHour)) {
    dice.append(log, from, from + 600, 10, 30);
    log.push_back({from + 600, 0});
  }
  Rows rows(forecast(600), table_of({{"a", log}}));
  check_near(part_of(rows.devices["a"], 2 * kDay, 9 * kDay),
             part_of(plain_means(log, 600, kDay), 2 * kDay, 9 * kDay));
  CHECK(rows.remarks.find("rows have no new reading and repeat earlier values") !=
        std::string::npos);
}

TEST_CASE("a state holds until its next line or `unavailable`, but not in a silent week",
          "[resampling]") {
  for (DataSpec spec : {forecast(1800), single_rows(1800)}) {
    spec.table.resampling = Resampling::States;
    Dice dice(7);
    Log log;
    for (std::int64_t day = 0; day < 6; ++day) {
      dice.append(log, day * kDay, day * kDay + dice.between(17, 19) * kHour, 300, 300);
      log.push_back({log.back().second + 300, 40});
    }
    std::string text = table_of({{"a", log}}, true);
    text += std::to_string(kStart + 5 * kDay + 20 * kHour) + ",a,x,unavailable\n";
    for (const std::int64_t day : {8, 18, 19}) text += line_of({day * kDay, 50}, "a,x");
    const Log rows = Rows(spec, text).devices["a"];
    log.push_back({5 * kDay + 20 * kHour, 0});
    check_near(part_of(rows, 0, 8 * kDay), plain_means(log, 1800, kDay));
    CHECK(part_of(rows, 8 * kDay + kHour, 18 * kDay).empty());
    CHECK(part_of(rows, 18 * kDay, 19 * kDay).size() == 48);
    if (spec.series.forecasts())
      CHECK(parse_csv(spec, view_bytes(text), "t")->notes().series.find("from 3 series") !=
            std::string::npos);
  }
}

TEST_CASE("a state holds while any sensor reports, even one that the job does not use",
          "[resampling]") {
  std::string text = table_of({{"a", {{0, 21}}}}, true);
  for (std::int64_t hour = 0; hour < 1200; ++hour)
    if (hour <= 480 || hour >= 960) text += line_of({hour * kHour, 5}, "a,other");
  for (DataSpec spec : {forecast(1800), single_rows(1800)}) {
    spec.table.resampling = Resampling::States;
    check_near(Rows(spec, text).devices["a"],
               plain_means({{0, 21}, {20 * kDay + 1800, 0}}, 1800, 99 * kDay));
    spec.series.gap_s = 2 * kDay;
    check_near(Rows(spec, text).devices["a"],
               plain_means({{0, 21}, {2 * kDay, 0}}, 1800, 99 * kDay));
  }
}

TEST_CASE("a long data.gap_s alone lets windows span the time in which a state is unavailable",
          "[resampling]") {
  Log before, after;
  Dice(7).append(before, 0, kDay, 300, 300);
  Dice(8).append(after, 2 * kDay, 3 * kDay, 300, 300);
  std::string text = table_of({{"a", before}}, true);
  text += std::to_string(kStart + kDay + 300) + ",a,x,unavailable\n";
  for (const auto& reading : after) text += line_of(reading, "a,x");
  DataSpec spec = forecast(1800);
  spec.series.gap_s = 7 * kDay;
  const auto note = [&] { return parse_csv(spec, view_bytes(text), "t")->notes().series; };
  CHECK(note().find("from 1 series") != std::string::npos);
  spec.table.resampling = Resampling::States;
  CHECK(note().find("from 2 series") != std::string::npos);
}

TEST_CASE("an interval that would make millions of rows is refused", "[resampling][slow]") {
  Log log;
  Dice(4).append(log, 0, 400 * kDay, kHour, kHour);
  const Rows rows(forecast(1), table_of({{"a", log}}));
  CHECK(rows.remarks.starts_with("error: t: at an interval of 1s, 99 % of the"));
  CHECK(rows.lines.size() < 1'010'000);
}

TEST_CASE("readings that give no row are counted", "[resampling]") {
  Dice dice(5);
  Log log;
  dice.append(log, 0, kHour, 10, 10);
  for (std::int64_t hour = 2; hour < 12; ++hour)
    dice.append(log, hour * kHour - 100, hour * kHour, 10, 10);
  CHECK(Rows(forecast(300), table_of({{"a", log}}))
            .remarks.starts_with("90 of 460 readings are left out"));
}

TEST_CASE("all readings are counted that a clock repeats after it was set back", "[resampling]") {
  Dice dice(5);
  Log log;
  dice.append(log, 0, kHour, 10, 10);
  dice.append(log, kHour / 2 + 5, 2 * kHour, 10, 10);
  std::string text = "time,device,x\n";
  for (const Point& point : log) text += line_of(point, "a");
  CHECK(Rows(forecast(300), text).remarks.starts_with("179 of 900 readings are left out"));
}

TEST_CASE("labels and targets belong to the features of their interval", "[resampling]") {
  DataSpec classes = single_rows(300);
  classes.series.group_column.clear();
  DataSpec numbers = classes;
  classes.label_column = "y";
  classes.classes = 2;
  numbers.target_columns = {"y"};
  const auto load = [](const DataSpec& spec, const Log& log) {
    std::string text = "time,sensor,value\n";
    for (const Point& point : log)
      text += line_of(point, "x") + line_of({point.second, point.value > 0 ? 1.0F : 0.0F}, "y");
    return *parse_csv(spec, view_bytes(text), "t");
  };
  const Log late{{290, 7}, {590, 0}, {890, 9}},
      changes{{0, 0}, {60, 10}, {270, 0}, {330, 0}, {570, 10}};
  CHECK(raw_features(load(classes, late)) == std::vector<float>{7, 0, 9});
  CHECK(std::ranges::equal(load(classes, late).labels(), std::vector{1, 0, 1}));
  CHECK(raw_features(load(classes, changes)) == std::vector<float>{7, 1});
  CHECK(std::ranges::equal(load(classes, changes).labels(), std::vector{1, 0}));
  CHECK(std::ranges::equal(load(numbers, changes).targets(), std::vector{0.7F, 0.1F}));
}

TEST_CASE("a long table that needs several passes gives the rows of an ordered one",
          "[resampling][slow]") {
  Log log;
  Dice(6).append(log, 0, 300'000, 1, 1);
  std::string ordered = "time,sensor,value\n", blocks = ordered;
  for (const Point& point : log) ordered += line_of(point, "x") + line_of({point.second, 1}, "z");
  for (const Point& point : log) blocks += line_of({point.second, 1}, "z");
  for (const Point& point : Log(log.rbegin(), log.rend())) blocks += line_of(point, "x");
  DataSpec spec = single_rows(1);
  spec.feature_columns = {"x", "z"};
  spec.series.group_column.clear();
  for (const bool resamples : {false, true}) {
    spec.table.resampling = resamples ? Resampling::Means : Resampling::None;
    for (const std::string* text : {&ordered, &blocks})
      CHECK((Rows(spec, *text).devices[""] == log));
  }
}

}  // namespace resampling_test
}  // namespace signet::test
