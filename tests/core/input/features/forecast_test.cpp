// Windows whose targets lie ahead.
#include <cmath>
#include <numeric>

#include "core/data/holdout/holdout.hpp"
#include "core/data/trivial_answer.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace forecast_test {

using Floats = std::vector<float>;
constexpr std::int64_t kHourMs = 3'600'000;

/// Windows of two rows of "load".
DataSpec forecast(std::int64_t hours, std::size_t rows = 0) {
  DataSpec spec;
  spec.format = "csv";
  spec.target_columns = {"load"};
  spec.series.rows = 2;
  spec.series.ahead_ms = hours * kHourMs;
  spec.series.ahead_rows = rows;
  return spec;
}

/// A row for each hour, whose load is the number of the hour.
std::string hours(int first, int last, const std::string& rest = "") {
  std::string text;
  for (int hour = first; hour <= last; ++hour)
    text += std::to_string(1'728'000'000 + 3600 * hour) + "," + std::to_string(hour) + rest + "\n";
  return text;
}

constexpr const char* kHeader = "time,load\n";

Result<Dataset> try_load(const DataSpec& spec, const TextDisk& disk) {
  return load_dataset(spec, "d", Part::Train, text_files(disk));
}

Dataset load(const DataSpec& spec, const TextDisk& disk) {
  auto data = try_load(spec, disk);
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

Dataset load_rows(const DataSpec& spec, const std::string& rows) {
  return load(spec, {{"d/a.csv", kHeader + rows}});
}

Floats targets(const Dataset& data) {
  return {data.targets().begin(), data.targets().end()};
}

TEST_CASE("a forecast learns a later value of a column from its past", "[input][forecast]") {
  for (const DataSpec& spec : {forecast(3), forecast(0, 3)}) {
    const Dataset data = load_rows(spec, hours(0, 6));
    CHECK(raw_features(data) == Floats{0, 1, 1, 2, 2, 3});
    CHECK(targets(data) == Floats{4, 5, 6});
    CHECK(data.notes().columns == std::vector<std::string>{"load"});
    CHECK(data.notes().remarks.empty());
  }
}

TEST_CASE("the targets of a forecast are features even if the job lists others",
          "[input][forecast]") {
  DataSpec spec = forecast(1);
  spec.feature_columns = {"wind"};
  const Dataset data = load(spec, {{"d/a.csv", "time,load,sun,wind\n" + hours(0, 2, ",8,9")}});
  CHECK(data.notes().columns == std::vector<std::string>{"wind", "load"});
  CHECK(raw_features(data) == Floats{9, 9, 0, 1});
  CHECK(targets(data) == Floats{2});
}

TEST_CASE("a time ahead reaches over a gap, and a number of rows does not", "[input][forecast]") {
  const std::string rows = hours(0, 7) + hours(12, 19);
  const Dataset by_time = load_rows(forecast(6), rows);
  CHECK(targets(by_time) == Floats{7, 12, 13, 19});
  CHECK(by_time.notes().remarks ==
        std::vector<std::string>{"4 of 8 windows have no target 6h later, and give no sample"});
  CHECK(targets(load_rows(forecast(0, 6), rows)) == Floats{7, 19});
}

TEST_CASE("the target is that of the row nearest to the time ahead", "[input][forecast]") {
  CHECK(targets(load_rows(forecast(2),
                          "22:00:00,0\n23:00:09,1\n00:00:02,2\n00:59:51,3\n02:00:30,4\n")) ==
        Floats{3, 4});
}

TEST_CASE("a missing value is no target, but may be in a window", "[input][forecast]") {
  DataSpec spec = forecast(1);
  spec.missing_codes = {"3"};
  const Dataset data = load_rows(spec, hours(0, 5));
  CHECK(targets(data) == Floats{2, 4, 5});
  CHECK(same_values(raw_features(data), {0, 1, 2, NAN, NAN, 4}));
}

TEST_CASE("each group has its own future", "[input][forecast]") {
  DataSpec spec = forecast(0, 1);
  spec.series.group_column = "site";
  const Dataset data = load(spec, {{"d/a.csv", "site,load\na,1\nb,10\na,2\nb,20\nb,30\na,3\n"}});
  CHECK(raw_features(data) == Floats{1, 2, 10, 20});
  CHECK(targets(data) == Floats{3, 30});
}

TEST_CASE("a forecast continues across the files of one logger", "[input][forecast]") {
  TextDisk disk{{"d/day-002.csv", kHeader}};
  for (int hour = 0; hour < 6; ++hour)
    disk["d/day-" + std::to_string(hour) + ".csv"] = kHeader + hours(hour, hour);
  disk["d/other.csv"] = kHeader + hours(6, 7);
  for (const DataSpec& spec : {forecast(2), forecast(0, 2)}) {
    CHECK(targets(load(spec, disk)) == Floats{3, 4, 5, 6, 7});
    CHECK(Streamed(spec, "d", text_files(disk)).values ==
          Floats{0, 1, 1, 2, 2, 3, 3, 4, 4, 5, 5, 6, 6, 7});
  }
}

TEST_CASE("a file does not continue one that it contradicts, or without times",
          "[input][forecast]") {
  const Dataset data = load(
      forecast(1), {{"d/m1.csv", kHeader + hours(4, 6)}, {"d/m2.csv", kHeader + hours(3, 5, "0")}});
  CHECK(targets(data) == Floats{50, 6});
  CHECK(data.notes().remarks.empty());
  CHECK(targets(load(forecast(0, 1), {{"d/1.csv", "load\n1\n2\n3\n"},
                                      {"d/2.csv", "load\n4\n5\n6\n"}})) == Floats{3, 6});
}

TEST_CASE("a forecast that the data cannot give is refused with a remedy", "[input][forecast]") {
  const auto rows = [](const std::string& text) { return TextDisk{{"d/a.csv", text}}; };
  check_fails(try_load(forecast(1), rows("load\n1\n2\n3\n")), ErrorKind::Mismatch,
              {"d/a.csv:1", "no column holds times", "data.time_column", "a number of rows"});
  check_fails(try_load(forecast(1), rows("time,load\n,1\n,2\n,3\n")), ErrorKind::Mismatch,
              {"no row has a valid time"});
  check_fails(try_load(forecast(24), rows(kHeader + hours(0, 9))), ErrorKind::Mismatch,
              {"no window has a target 24h later", "more data"});
  check_fails(try_load(forecast(1), rows("time,lode\n" + hours(0, 9))), ErrorKind::Mismatch,
              {"the target column 'load' is not in the header"});
  check_fails(try_load(forecast(24), rows("time,load\n05/06/2024,1\n05/07/2024,2\n05/08/2024,3\n")),
              ErrorKind::Malformed, {"data.dates"});
  DataSpec between = forecast(1);
  between.series.ahead_ms += kHourMs / 2;
  check_fails(try_load(between, rows(kHeader + hours(0, 9))), ErrorKind::Mismatch,
              {"90min later", "the rows are 1h apart"});
}

TEST_CASE("the trivial forecast is the last value", "[input][forecast]") {
  const auto trivial =
      trivial_regression(load_rows(forecast(3), hours(0, 99))).value_or(TrivialRegression());
  CHECK(trivial.rules == std::vector{TrivialRule{TrivialRule::Kind::LastValue, 0}});
  CHECK(trivial.score == ModelScore{.loss = 9, .mean_error = 3});
}

/// Four weeks of a load that repeats every `period` hours, and rises by a thousandth each hour.
/// Returns the trivial answer of the last 100 samples.
TrivialRegression trivial_of_period(int period, std::int64_t ahead, int missing_hour = -1) {
  std::string text;
  for (int hour = 0; hour < 4 * 168; ++hour)
    if (hour != missing_hour)
      text += std::to_string(1'728'000'000 + 3600 * hour) + "," +
              std::to_string((hour % period) * (hour % period) % 37 + 0.001 * hour) + "\n";
  const Dataset data = load_rows(forecast(ahead), text);
  std::vector<std::uint32_t> last(100);
  std::iota(last.begin(), last.end(), static_cast<std::uint32_t>(data.size() - last.size()));
  return trivial_regression(data, last).value_or(TrivialRegression());
}

TEST_CASE("the trivial forecast is the same time yesterday or last week if that is better",
          "[input][forecast]") {
  using Kind = TrivialRule::Kind;
  const auto check = [](const TrivialRegression& trivial, Kind kind, double error) {
    CHECK(trivial.rules.at(0).kind == kind);
    CHECK(trivial.score.mean_error.value_or(0) == Approx(error).epsilon(1e-3));
  };
  check(trivial_of_period(24, 6), Kind::Yesterday, 0.024);
  check(trivial_of_period(168, 6), Kind::LastWeek, 0.168);
  // The value of a day before the target is not known yet 30 hours ahead.
  check(trivial_of_period(24, 30), Kind::LastWeek, 0.168);
  // Times are compared, not numbers of rows: the last week of some samples is before this gap.
  check(trivial_of_period(168, 6, 3 * 168 + 20), Kind::LastWeek, 0.168);
}

TEST_CASE("a forecast holds out rows that no training sample has seen, also when the log grows",
          "[input][forecast]") {
  for (const DataSpec& spec : {forecast(24), forecast(0, 24)}) {
    float trained_until = 0;  // Values are the numbers of their rows.
    for (const int last : {300, 301, 400, 1000}) {
      const Dataset data = load_rows(spec, hours(0, last));
      const HoldoutSplit split = split_holdout(data, 0.1);
      REQUIRE(split.held.size() == data.size() / 10);
      CHECK(split.training.size() == data.size() - split.held.size() - 25);
      for (const std::size_t i : split.training)
        trained_until = std::max(trained_until, data.targets()[i]);
      const Floats windows = raw_features(data);
      for (const std::size_t i : split.held) CHECK(windows[2 * i] > trained_until);
    }
  }
}

TEST_CASE("all groups of a forecast hold out the same time", "[input][forecast]") {
  DataSpec spec = forecast(1);
  spec.series.group_column = "site";
  const Dataset data =
      load(spec, {{"d/a.csv", "time,load,site\n" + hours(0, 21, ",a") + hours(0, 21, ",b")}});
  CHECK(split_holdout(data, 0.1).held == std::vector<std::uint32_t>{18, 19, 38, 39});
}

TEST_CASE("times ahead are read and written in their units", "[input][forecast]") {
  CHECK(parse_time_span("24h") == 24 * kHourMs);
  CHECK(parse_time_span("1.5 days") == 36 * kHourMs);
  CHECK(parse_time_span("250ms") == 250);
  for (const char* wrong : {"", "24", "h", "0s", "-1h", "5m", "nanh", "9999w"})
    CHECK_FALSE(parse_time_span(wrong));
  CHECK(time_span_text(kHourMs * 3 / 2) == "90min");
  const auto later = [](const char* text, std::int64_t ms) {
    return iso_text(time_after(parse_time(text).value_or(WrittenTime()), ms));
  };
  CHECK(later("2024-02-28 23:30:00.25-03:30", 25 * kHourMs) == "2024-03-01T00:30:00.250-03:30");
  CHECK(later("31.12.2024", 24 * kHourMs) == "2025-01-01");
  CHECK(later("23:00", 2 * kHourMs) == "01:00:00");
}

}  // namespace forecast_test
}  // namespace signet::test
