// Forecasts of several steps, and their known inputs.
#include <cmath>
#include <map>

#include "core/base/cause.hpp"
#include "core/base/random.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/settings/steps.hpp"
#include "core/input/known_table.hpp"
#include "core/input/stream.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace curves_test {

using Steps = std::vector<std::int64_t>;
constexpr std::int64_t kStartS = 1'728'000'000, kHourMs = 3'600'000;

DataSpec curve(const char* steps) {
  DataSpec spec;
  spec.format = "csv";
  spec.target_columns = {"load"};
  spec.series.rows = 3;
  spec.series.derive = Derive::Changes;
  spec.series.row_interval_ms = kHourMs;
  REQUIRE(read_steps(steps, spec.series));
  return spec;
}

Dataset load(const DataSpec& spec, const std::string& text) {
  const TextDisk disk{{"a.csv", text}};
  auto data = load_dataset(spec, "a.csv", Part::Any, text_files(disk));
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

std::string stamp(std::int64_t hour) {
  return std::to_string(kStartS + 3600 * hour);
}

TEST_CASE("steps are a range or a list, of times or of rows", "[input][curves]") {
  CHECK(steps_of(curve("2h..6h").series) == Steps{2 * kHourMs, 4 * kHourMs, 6 * kHourMs});
  CHECK(steps_of(curve("5..7/1").series) == Steps{5, 6, 7});
  CHECK(steps_of(curve("1.5h, 1 day").series) == Steps{3 * kHourMs / 2, 24 * kHourMs});
  CHECK(curve("5min..2d").series.steps_count() == kCurveStepsMax);
  CHECK_FALSE(curve("1h..60min").series.is_curve());
  for (const char* text : {"1h..24h", "12h..36h/1h", "1h,6h", "1h,2h,24h", "1..9", "2,5"})
    CHECK(steps_text(curve(text).series) == text);
  for (const auto& [text, words] : {std::pair("6h..1h", "write 1h..6h"),
                                    {"5h..24h", "as in 5h..24h/1h"},
                                    {"6h,1h", "the nearest one first"},
                                    {"1h,1h", "list each step once"},
                                    {"1ms..3650d", "the limit is 576"},
                                    {"1..24h", "with a unit on each value"},
                                    {"0..5", "allowed: a range"},
                                    {"1h,", "allowed: a range"},
                                    {"..", "allowed: a range"}}) {
    SeriesSpec series;
    const Status read = read_steps(text, series);
    REQUIRE_FALSE(read);
    CHECK(read.error().message.find(words) != std::string::npos);
  }
}

TEST_CASE("a long curve has about 48 main steps", "[input][curves]") {
  CHECK(main_steps(1) == std::vector<std::size_t>{0});
  CHECK(main_steps(48).size() == 48);
  for (std::size_t count = 49; count <= kCurveStepsMax; ++count) {
    const std::vector<std::size_t> steps = main_steps(count);
    CHECK((steps.size() <= 53 && steps[1] == 1 && steps.back() == count - 1));
  }
}

TEST_CASE(
    "the inputs and targets of each step are found by their times, in training as in predictions",
    "[input][curves]") {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    DataSpec spec = curve("2h,5h,30h");
    spec.series.known_columns = {"wind"};
    std::map<std::int64_t, float> loads, winds;
    std::string text = "time,wind,load\n";
    for (std::int64_t hour = 0; hour < 400; hour += rng.below(30) == 0 ? 6 : 1) {
      loads[hour] = static_cast<float>(1000 * hour + static_cast<std::int64_t>(rng.below(900)));
      winds[hour] = static_cast<float>(rng.below(900));
      text += stamp(hour) + "," + std::to_string(winds[hour]) + "," + std::to_string(loads[hour]) +
              "\n";
    }
    const auto at = [](const auto& values, std::int64_t hour) {
      return values.contains(hour) ? values.at(hour) : NAN;
    };
    const Dataset data = load(spec, text);
    const std::vector<std::string>& names = data.notes().columns;
    const std::vector<float> all = raw_features(data);
    const TextDisk disk{{"a.csv", text}};
    const std::vector<float> streamed = *read_features(spec, "a.csv", text_files(disk));
    std::map<float, std::vector<float>> predicted;  // by the last value
    for (auto first = streamed.begin(); first != streamed.end(); first += std::ssize(names))
      predicted[*first].assign(first, first + std::ssize(names));
    REQUIRE(data.size() > 100);
    for (std::size_t sample = 0; sample < data.size(); ++sample) {
      const auto first = all.begin() + static_cast<std::ptrdiff_t>(sample) * std::ssize(names);
      const auto input = [&](const char* name) {
        return first[std::ranges::find(names, name) - names.begin()];
      };
      const float last = *first;
      const auto hour = static_cast<std::int64_t>(last / 1000);
      CHECK(same_values(
          {input("load:step2-day"), input("load:step3-day"), input("load:step3-week"),
           input("wind:step1"), input("wind:step3"), data.targets()[3 * sample + 1],
           data.targets()[3 * sample + 2]},
          {at(loads, hour + 5 - 24) - last, at(loads, hour + 30 - 48) - last,
           at(loads, hour + 30 - 168) - last, at(winds, hour + 2) - winds[hour],
           at(winds, hour + 30) - winds[hour], loads[hour + 5] - last, loads[hour + 30] - last}));
      double sum = 0, days = 0;
      for (std::int64_t earlier = hour + 2 - 168; earlier < hour; earlier += 24) {
        sum += loads.contains(earlier) ? double{loads[earlier]} : 0;
        days += loads.contains(earlier) ? 1 : 0;
      }
      CHECK(same_values({input("load:step1-mean")}, {static_cast<float>(sum / days) - last}));
      CHECK(same_values(predicted[last], {first, first + std::ssize(names)}));
    }
  }
}

TEST_CASE("a tenth of a curve's steps may be missing", "[input][curves]") {
  const auto samples_without = [](const std::vector<int>& missing) {
    std::string text = "time,load\n";
    for (int hour = 0; hour <= 12; ++hour)
      text += stamp(hour) + "," +
              (std::ranges::count(missing, hour) > 0 ? "" : std::to_string(hour * hour)) + "\n";
    const TextDisk disk{{"a.csv", text}};
    return load_dataset(curve("1h..10h"), "a.csv", Part::Any, text_files(disk));
  };
  const auto data = samples_without({5});
  REQUIRE(data);
  CHECK(std::vector<float>(data->targets().begin(), data->targets().end()) ==
        std::vector<float>{5, 12, (16 + 36) / 2.0F - 4, 32, 45, 60, 77, 96, 117, 140});
  CHECK(data->notes().remarks.back() ==
        "1 of 10 target values of the samples are missing, and are interpolated");
  for (const std::vector<int>& missing : {std::vector{5, 8}, {3}, {12}})
    CHECK(samples_without(missing).error().cause == Cause::NoSamples);
}

TEST_CASE("a long log of long curves gives a part of its samples", "[input][curves]") {
  std::string text = "time,load\n";
  for (int hour = 0; hour < 8000; ++hour) text += stamp(hour) + ",1\n";
  DataSpec spec = curve("1..576");
  spec.series.row_interval_ms = 0;
  CHECK(static_cast<double>(load(spec, text).size()) == Approx((8000 - 578) / 2.0).epsilon(0.05));
}

TEST_CASE("a known value holds until the next one, but not across a gap", "[input][curves]") {
  DataSpec spec = curve("1h..3h");
  spec.series.known_columns = {"price"};
  spec.series.group_column = "room";
  const TextDisk disk{
      {"all.csv",
       "time,price\n2025-03-01T00:00,1\n2025-03-01T03:00,2\n2025-03-01T06:00,3\n"
       "2025-03-02T00:00,4\n"},
      {"rooms.csv", "day,room,price\n2025-03-01,a,5\n2025-03-02,a,6\n2025-03-01,b,7\n"},
      {"none.csv", "price\n1\n"}};
  const auto read = [&](const char* path) {
    return KnownTable::read(spec, {}, path, text_files(disk));
  };
  const auto prices = [&](const char* path, const char* room, const char* time,
                          const Steps& hours) {
    const auto table = read(path);
    if (!table) FAIL(table.error().message);
    std::vector<float> found;
    for (const std::int64_t hour : hours)
      found.push_back(table->at(room, "price", *parse_time(time), hour * kHourMs, kHourMs / 2 - 1));
    return found;
  };
  CHECK(same_values(prices("all.csv", "a", "2025-03-01T00:00", {-1, 0, 2, 3, 8, 9, 24, 26, 27}),
                    {NAN, 1, 1, 2, 3, NAN, 4, 4, NAN}));
  CHECK(same_values(prices("rooms.csv", "a", "2025-03-01T22:00+02:00", {1, 2, 25, 26}),
                    {5, 6, 6, NAN}));
  CHECK(same_values(prices("rooms.csv", "c", "2025-03-01T22:00", {1}), {NAN}));
  CHECK(read("none.csv").error().message.find("give the file a column of times") !=
        std::string::npos);
}

}  // namespace curves_test
}  // namespace signet::test
