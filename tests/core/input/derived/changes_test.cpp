// Forecasts that see and predict differences from the last value.
#include "core/data/derived/changes.hpp"

#include <cmath>
#include <map>

#include "core/base/random.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/data/trivial_answer.hpp"
#include "core/input/description.hpp"
#include "tests/core/data/memory_file.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace changes_test {

using Floats = std::vector<float>;
using Names = std::vector<std::string>;
constexpr std::int64_t kStartS = 1'728'000'000;

DataSpec forecast(std::int64_t hours, std::int64_t rows_per_day = 0) {
  DataSpec spec;
  spec.format = "csv";
  spec.target_columns = {"load"};
  spec.series.rows = 4;
  spec.series.ahead_ms = hours * 3'600'000;
  spec.series.derive = Derive::Changes;
  if (rows_per_day > 0) spec.series.row_interval_ms = kMsPerDay / rows_per_day;
  return spec;
}

std::string row(std::int64_t hour, double load, const std::string& rest = "") {
  return std::to_string(kStartS + 3600 * hour) + "," + std::to_string(load) + rest + "\n";
}

template <typename Load>
TextDisk log_of(int hours, const Load& load_at) {
  std::string text = "time,load\n";
  for (int hour = 0; hour < hours; ++hour) text += row(hour, load_at(hour));
  return {{"d/a.csv", text}};
}

Dataset load(const DataSpec& spec, const TextDisk& disk, Part part = Part::Train) {
  auto data = load_dataset(spec, "d", part, text_files(disk));
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

/// The input of this name in all samples.
Floats input(const Dataset& data, const std::string& name) {
  const Names& names = data.notes().columns;
  const Floats all = raw_features(data);
  Floats values;
  for (auto at = static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
       at < all.size(); at += names.size())
    values.push_back(all[at]);
  REQUIRE(std::ranges::count(names, name) == 1);
  return values;
}

TEST_CASE("a sample has the last values, and the differences from them", "[input][changes]") {
  std::string text = "time,wind,load\n";
  for (int hour = 0; hour < 7; ++hour)
    text += row(hour, 10 * hour, "," + std::to_string(100 + hour * hour));
  const Dataset data = load(forecast(2), {{"d/a.csv", text}});
  CHECK(data.notes().columns == Names{"load:last", "wind:last", "load:-1", "load:-2", "load:-3",
                                      "wind:-1", "wind:-2", "wind:-3"});
  CHECK(same_values(raw_features(data), {104, 20, -3, -4,  NAN, -10, -20, NAN,  //
                                         109, 30, -5, -8,  -9,  -10, -20, -30,  //
                                         116, 40, -7, -12, -15, -10, -20, -30}));
  CHECK(Floats(data.targets().begin(), data.targets().end()) == Floats{12, 16, 20});
  Batch batch;
  data.gather(std::vector<std::size_t>{1}, {}, batch);
  CHECK(batch.features == Floats{0, 30, -5, -8, -9, -10, -20, -30});
}

TEST_CASE("a description has the columns' ranges, and counts the inputs", "[input][changes]") {
  std::string text = "time,load,wind\n";
  for (int hour = 0; hour < 7; ++hour)
    text += row(hour, 100 + hour * hour, hour < 3 ? "," : "," + std::to_string(10 * hour));
  Names lines = describe(load(forecast(2), {{"d/a.csv", text}}));
  lines.resize(4);
  CHECK(lines == Names{"load  target   changes by 12 to 20", "load  feature  104 to 116",
                       "wind  feature  30 to 40             1 missing",
                       "derived from the features: 8 inputs"});
}

TEST_CASE("the names of derived inputs give the columns back", "[input][changes]") {
  DataSpec spec = forecast(30, 24);
  spec.series.time_features = {TimeFeature::Hour};
  spec.series.rows = 2;
  const Names names = input_names(spec, {"a:last", "load", "hour_sin", "hour_cos"});
  CHECK(names == Names{"load:last", "a:last:last", "hour_sin:last", "hour_cos:last", "load:-1",
                       "a:last:-1", "load:ahead-2d", "load:ahead-3d", "load:ahead-4d",
                       "load:ahead-5d", "load:ahead-6d", "load:ahead-7d", "load:ahead-8d",
                       "load:-1d", "load:-7d"});
  CHECK(source_columns(spec, names) == Names{"load", "a:last", "hour_sin", "hour_cos"});
  CHECK(input_names(spec, source_columns(spec, names)) == names);
}

TEST_CASE("earlier days are found by their times, in training as in predictions",
          "[input][changes]") {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    CAPTURE(seed);
    Rng rng(seed);
    const auto ahead = static_cast<std::int64_t>(1 + rng.below(23));
    std::map<std::int64_t, float> loads;
    TextDisk disk;
    for (std::int64_t hour = 0; hour < 480; hour += rng.below(40) == 0 ? 9 : 1) {
      std::string& file = disk["d/day-" + std::to_string(100 + hour / 24) + ".csv"];
      if (file.empty()) file = "time,load\n";
      loads[hour] = static_cast<float>(1000 * hour + static_cast<std::int64_t>(rng.below(900)));
      const auto late_s = static_cast<std::int64_t>(rng.below(60));
      file +=
          std::to_string(kStartS + 3600 * hour + late_s) + "," + std::to_string(loads[hour]) + "\n";
    }
    const DataSpec spec = forecast(ahead, 24);
    const Dataset data = load(spec, disk, Part::Any);
    const Floats last = input(data, "load:last");
    REQUIRE(last.size() > 100);
    for (const auto& [name, back] : {std::pair("load:ahead-1d", 24 - ahead),
                                     {"load:ahead-7d", 168 - ahead},
                                     {"load:-1d", 24},
                                     {"load:-7d", 168}}) {
      Floats expected;
      for (const float value : last) {
        const auto earlier = loads.find(static_cast<std::int64_t>(value) / 1000 - back);
        expected.push_back(earlier == loads.end() ? NAN : earlier->second - value);
      }
      CHECK(same_values(input(data, name), expected));
    }
    // Predictions also have the rows without a target ahead.
    const Streamed streamed(spec, "d", text_files(disk, 100));
    const std::size_t width = data.features_count();
    Floats with_target;
    for (std::size_t at = 0; at < streamed.values.size(); at += width)
      if (std::ranges::count(last, streamed.values[at]) > 0)
        std::ranges::copy(std::span(streamed.values).subspan(at, width),
                          std::back_inserter(with_target));
    CHECK(same_values(with_target, raw_features(data)));
  }
}

TEST_CASE("a log without times counts its days in rows", "[input][changes]") {
  DataSpec spec = forecast(0, 10);
  spec.series.ahead_rows = 3;
  std::string text = "load\n";
  for (int i = 0; i < 300; ++i) text += std::to_string(i) + "\n";
  const Dataset data = load(spec, {{"d/a.csv", text}});
  CHECK(input(data, "load:ahead-1d").back() == -7);
  CHECK(input(data, "load:-7d").back() == -70);
}

TEST_CASE("an hour that the clock repeats does not lose the earlier days", "[input][changes]") {
  std::string text = "time,load\n";
  for (int i = 0; i < 80; ++i) text += row(i < 60 ? i : i - 2, i);
  const Dataset data = load(forecast(1, 24), {{"d/a.csv", text}});
  CHECK(input(data, "load:-1d").back() == -26);
}

TEST_CASE("each group has its own earlier days", "[input][changes]") {
  DataSpec spec = forecast(1, 24);
  spec.series.group_column = "site";
  std::string text = "time,load,site\n";
  for (int hour = 0; hour < 60; ++hour) text += row(hour, hour, ",a") + row(hour, 3 * hour, ",b");
  const Floats days = input(load(spec, {{"d/a.csv", text}}), "load:-1d");
  CHECK(Floats(days.end() - 2, days.end()) == Floats{-24, -72});
}

TEST_CASE("the network does not see days that the training data hardly have", "[input][changes]") {
  const TextDisk disk = log_of(9 * 24, [](int hour) { return hour * hour % 29; });
  const Dataset data = load(forecast(1, 24), disk), test = load(forecast(1, 24), disk, Part::Any);
  const Normalisation scales = normalisation_from(data.summarise(data.features_count()));
  Names hidden;
  for (std::size_t i = 0; i < data.features_count(); ++i)
    if (is_hidden_input(i, 1, scales)) hidden.push_back(data.notes().columns[i]);
  CHECK(hidden == Names{"load:last", "load:ahead-7d", "load:-7d"});
  Batch batch;
  test.gather(std::vector{test.size() - 1}, scales, batch);
  CHECK(input(test, "load:-7d").back() == 214 * 214 % 29 * -1 + 46 * 46 % 29);
  CHECK(batch.features.back() == 0);
}

TEST_CASE("an error code is clipped before it spreads to the differences", "[input][changes]") {
  const Dataset data =
      load(forecast(1), log_of(900, [](int hour) { return hour % 200 == 50 ? 65535 : hour % 7; }));
  for (const ValueRange& range : data.feature_ranges()) CHECK(range.high - range.low <= 12);
  CHECK(data.notes().remarks.size() == 1);
}

TEST_CASE("a row without its target gives no sample", "[input][changes]") {
  DataSpec spec = forecast(1);
  spec.missing_codes = {"4"};
  const TextDisk disk = log_of(8, [](int hour) { return hour; });
  CHECK(input(load(spec, disk), "load:last") == Floats{2, 5, 6});
  CHECK(Streamed(spec, "d", text_files(disk)).lines == std::vector<std::uint64_t>{4, 5, 7, 8, 9});
}

TEST_CASE("changes have the trivial answers and the holdout of a forecast", "[input][changes]") {
  const auto rule_for = [](const auto& load_at) {
    const Dataset data = load(forecast(6, 24), log_of(24 * 40, load_at));
    const HoldoutSplit split = split_holdout(data, 0.1);
    CHECK(split.held.size() == data.size() / 10);
    CHECK(split.held.front() - split.training.back() == 6 + 4);
    const TrivialRegression best = trivial_regression(data, split.held).value();
    return std::pair(best.rules.at(0).kind, best.score.mean_error.value());
  };
  using enum TrivialRule::Kind;
  CHECK(rule_for([](int hour) { return hour % 24 * 10 + hour / 24; }) == std::pair(Yesterday, 1.0));
  CHECK(rule_for([](int hour) { return hour * hour % 168; }).second == 0);
  CHECK(rule_for([](int hour) { return hour % 168; }) == std::pair(LastWeek, 0.0));
  CHECK(rule_for([](int hour) { return hour; }) == std::pair(LastValue, 6.0));
}

TEST_CASE("other columns than the model's are refused by their names", "[input][changes]") {
  DataSpec spec = forecast(1);
  spec.input = {8};
  const auto data =
      load_dataset(spec, "d", Part::Train, text_files(log_of(9, [](int hour) { return hour; })));
  REQUIRE_FALSE(data);
  CHECK(data.error().kind == ErrorKind::Mismatch);
  CHECK(data.error().message.find("gives 4 inputs for the columns") != std::string::npos);
}

/// Two machines with pauses, missing values and a sensor that only reports in the last days.
TextDisk large_log() {
  Rng rng(3);
  std::string text = "time,load,machine,price,a,b,late\n";
  const auto cell = [&rng] {
    return rng.below(40) == 0 ? "," : "," + std::to_string(rng.below(99));
  };
  constexpr int kHours = 30'000;
  for (int hour = 0; hour < kHours; hour += rng.below(200) == 0 ? 9 : 1)
    for (const char* machine : {",x", ",y"})
      text += row(hour, static_cast<double>(rng.below(99)),
                  machine + cell() + cell() + cell() + (hour > kHours - 4000 ? cell() : ","));
  return {{"d/a.csv", text}};
}

TEST_CASE("changes that are computed from their rows equal those that are stored",
          "[input][slow]") {
  DataSpec spec = forecast(2, 24);
  spec.series.rows = 24;
  spec.series.group_column = "machine";
  spec.series.known_columns = {"price"};
  spec.series.drifts = GENERATE(false, true);
  const TextDisk disk = large_log();
  Dataset computed = load(spec, disk);
  DataStorage storage = storage_in(nullptr, 100'000);
  storage.open_file = [] {
    return Result<std::shared_ptr<ValueFile>>(std::make_shared<MemoryFile>());
  };
  const auto stored = load_dataset(spec, "d", Part::Train, text_files(disk), storage);
  REQUIRE(stored);
  REQUIRE(stored->in_file());
  REQUIRE(computed.rows().in_memory() == nullptr);
  CHECK_FALSE(computed.in_file());
  CHECK(same_values(raw_features(computed), raw_features(*stored)));
  CHECK(same_values(computed.column_means(), stored->column_means()));
  CHECK(std::ranges::all_of(input(computed, "late:-1"), [](float one) { return std::isnan(one); }));

  // The statistics are kept, but not beyond a change of the samples.
  const auto lacking = [](const Dataset& data) { return data.feature_ranges().back().missing; };
  CHECK(lacking(computed) == lacking(*stored));
  std::vector<bool> is_left_out(computed.size(), true);
  is_left_out.back() = false;
  computed.leave_out(is_left_out);
  CHECK(computed.summarise(computed.features_count()).mean.front() ==
        double{raw_features(computed).front()});
}

}  // namespace changes_test
}  // namespace signet::test
