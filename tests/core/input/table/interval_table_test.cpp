// Long tables, and rows at any times, with data.interval.
#include "core/input/table/interval_table.hpp"

#include <cmath>

#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace interval_table_test {

using Floats = std::vector<float>;
using Texts = std::vector<std::string>;

DataSpec each_minute(const Texts& features = {}) {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = features;
  spec.table.interval_ms = 60'000;
  return spec;
}

/// Each @ becomes a date and the hour 10, so that minutes and seconds follow.
std::string dated(std::string text) {
  for (std::size_t at = 0; (at = text.find('@')) != std::string::npos;)
    text.replace(at, 1, "2024-05-31T10:");
  return text;
}

Result<Dataset> try_read(const DataSpec& spec, const std::string& text) {
  return parse_csv(spec, view_bytes(dated(text)), "t");
}

Dataset read(const DataSpec& spec, const std::string& text) {
  auto data = try_read(spec, text);
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

constexpr const char* kHistory =
    "entity_id,state,last_changed\n"
    "sensor.heat,20,@00:05.000Z\nsensor.heat,23,@00:50.000Z\nsensor.heat,unavailable,@02:10.000Z\n"
    "sensor.heat,25,@03:00.000Z\n"
    "switch.fan,off,@00:00.000Z\nswitch.fan,on,@01:20.000Z\nswitch.fan,off,@03:10.000Z\n"
    "switch.fan,on,@03:40.000Z\n";

TEST_CASE("a history of Home Assistant gets a row for each interval", "[input][interval]") {
  DataSpec spec = each_minute();
  spec.label_column = "switch.fan";
  spec.class_names = {"off", "on"};
  spec.classes = 2;
  const Dataset data = read(spec, kHistory);
  CHECK(data.notes().columns == Texts{"sensor.heat"});
  // The mean of the interval, or else the last reading.
  CHECK(same_values(raw_features(data), {21.5, 23, NAN, 25}));
  CHECK(std::ranges::equal(data.labels(), std::vector{0, 1, 1, 1}));
  CHECK(data.notes().remarks.empty());
}

TEST_CASE("a sensor can be a category, and the target of a forecast", "[input][interval]") {
  DataSpec spec = each_minute();
  spec.table.categories = {{"switch.fan", {"on"}}};
  spec.target_columns = {"sensor.heat"};
  spec.series.rows = 1;
  spec.series.ahead_ms = 180'000;
  const Dataset data = read(spec, kHistory);
  CHECK(raw_features(data) == Floats{21.5, 0});
  CHECK(std::ranges::equal(data.targets(), Floats{25}));
}

constexpr const char* kInflux =
    "#group,false,false,true,true,false,false,true,true,true\n"
    "#datatype,string,long,dateTime:RFC3339,dateTime:RFC3339,dateTime:RFC3339,double,string,string,"
    "string\n"
    "#default,_result,,,,,,,,\n"
    ",result,table,_start,_stop,_time,_value,_field,_measurement,room\n"
    ",,0,@00:00Z,@09:00Z,@00:00Z,1,rh,air,hall\n,,0,@00:00Z,@09:00Z,@01:00Z,2,rh,air,hall\n"
    ",,1,@00:00Z,@09:00Z,@00:00Z,5,rh,air,loft\n,,1,@00:00Z,@09:00Z,@01:00Z,6,rh,air,loft\n\n"
    "#datatype,string,long,dateTime:RFC3339,long,string,string,string\n"
    ",result,table,_time,_value,_field,_measurement,room\n"
    ",,2,@00:00Z,400,value,co2,hall\n";

TEST_CASE("the tables of InfluxDB are joined, and their tags can keep series apart",
          "[input][interval]") {
  DataSpec spec = each_minute();
  const Dataset mixed = read(spec, kInflux);
  CHECK(mixed.notes().columns == Texts{"air.rh", "co2"});
  CHECK(raw_features(mixed) == Floats{3, 400, 4, 400});
  CHECK(mixed.notes().remarks.back().starts_with("the readings of 'air.rh' have different tags"));
  spec.series.group_column = "room";
  CHECK(same_values(raw_features(read(spec, kInflux)), {1, 400, 2, 400, 5, NAN, 6, NAN}));
  spec.series.group_column.clear();
  spec.table.sensor_columns = {"room", "_field"};
  CHECK(read(spec, kInflux).notes().columns == Texts{"hall.rh", "loft.rh", "hall"});
}

TEST_CASE("long tables, JSON lines and rows at any times give the same rows", "[input][interval]") {
  for (const char* text :
       {"time;sensor;value\n@01:30;a;4 V\n@00:30;b;7,5\n@00:20;a;3 V\n@00:10;a;1 V\n@00:15;c;x\n",
        "time,a,b\n@00:10,1,\n@00:20,3,7.5\n@01:30,4,\n",
        "{\"time\": \"@00:10\", \"a\": 2}\n{\"time\": \"@00:30\", \"B\": 7.5}\n{\"time\": "
        "\"@01:30\", \"a\": 4}\n",
        "{\"ts\": 1717149610, \"topic\": \"a\", \"value\": 2}\n{\"ts\": 1717149630, \"topic\": "
        "\"b\", \"value\": 7.5}\n"
        "{\"ts\": 1717149690, \"topic\": \"a\", \"value\": 4}\n"}) {
    INFO(text);
    CHECK(raw_features(read(each_minute({"a", "b"}), text)) == Floats{2, 7.5, 4, 7.5});
  }
  DataSpec spec = each_minute();
  spec.table.sensor_columns = {"who"};
  spec.table.value_column = "what";
  spec.series.time_columns = {"day", "clock"};
  spec.missing_codes = {"-127"};
  CHECK(raw_features(read(
            spec, "day,clock,who,what,note\n31.5.2024,10:00,a,3,x\n31.5.2024,10:00,a,-127,y\n")) ==
        Floats{3});
}

TEST_CASE("a long silence is a gap, and is not filled with rows", "[input][interval]") {
  DataSpec spec = each_minute();
  const std::string text = "time,a\n@00:00,1\n@03:00,2\n2024-05-31T11:04:00,3\n";
  CHECK(raw_features(read(spec, text)) == Floats{1, 1, 1, 2, 3});
  spec.series.gap_s = 120;
  CHECK(raw_features(read(spec, text)) == Floats{1, 2, 3});
}

TEST_CASE("sensors keep their values in the next file of the logger", "[input][interval]") {
  const std::string header = "time,sensor,value\n";
  DataFiles files = text_files({{"d/log1.csv", dated(header + "@00:00,a,1\n@00:30,B_volts,9\n")},
                                {"d/log2.csv", dated(header + "@02:00,a,2\n")},
                                {"d/log3.csv", dated(header + "@00:10,a,3\n")},
                                {"d/log4.csv", header}});
  files.renamed = {{"B_volts", "b"}};
  const auto data = load_dataset(each_minute({"a", "b"}), "d", Part::Train, files);
  if (!data) FAIL(data.error().message);
  CHECK(same_values(raw_features(*data), {3, NAN, 1, 9, 1, 9, 2, 9}));
}

TEST_CASE("a pipe gives a row as soon as its interval is complete", "[input][interval]") {
  const Texts lines{"time,sensor,value\n", "@00:10,a,1\n", "@01:10,a,2\n", "@01:20,b,7\n",
                    "@01:30,b,9\n",        "@02:00,a,3\n", "@01:59,b,5\n", "@03:00,a,4\n"};
  struct Counter final : SampleSink {
    Floats values;
    Status add(const std::string& /*file*/, std::vector<float> features,
               std::span<const SamplePlace> /*places*/) override {
      values.insert(values.end(), features.begin(), features.end());
      return {};
    }
    Status add_unreadable(const std::string& /*file*/, const Error& problem) override {
      return problem;
    }
  } sink;
  std::vector<std::size_t> rows_before;  // each line
  const auto next = [&]() -> Result<Bytes> {
    rows_before.push_back(sink.values.size() / 2);
    return rows_before.size() > lines.size() ? Bytes()
                                             : text_bytes(dated(lines[rows_before.size() - 1]));
  };
  DataFiles files = text_files({});
  files.open = [&](const std::string& /*path*/) {
    return OpenedFile{0, next, [] { return true; }};
  };
  REQUIRE(stream_samples(each_minute({"a", "b"}), {{{"-"}}}, files, sink));
  CHECK(rows_before == std::vector<std::size_t>{0, 0, 0, 0, 0, 1, 2, 2, 3});
  // The late reading of b counts from the next row on.
  CHECK(same_values(sink.values, {1, NAN, 2, 8, 3, 5, 4, 5}));
}

TEST_CASE("errors of long tables name the remedy", "[input][interval]") {
  DataSpec plain = each_minute({"sensor.heat"});
  plain.table.interval_ms = 0;
  check_fails(try_read(plain, kHistory), ErrorKind::Mismatch, {"set data.interval"});
  check_fails(try_read(each_minute({"sensor.hat"}), kHistory), ErrorKind::Mismatch,
              {"'sensor.hat' is not in the header", "'sensor.heat'"});
  check_fails(try_read(each_minute(), "sensor,value\na,1\n"), ErrorKind::Mismatch,
              {"data.interval needs times", "data.time_column"});
  check_fails(try_read(each_minute(), "time,a\n10:00,1\n"), ErrorKind::Malformed,
              {"t:2", "not a date and time"});
  check_fails(try_read(each_minute(), "time,a\n05/06/2024,1\n"), ErrorKind::Malformed,
              {"data.dates"});
  DataSpec day_first = each_minute();
  day_first.series.dates = DateOrder::DayFirst;
  check_fails(try_read(day_first, "time,a\n05/31/2024,1\n"), ErrorKind::Malformed,
              {"t:2", "the order of day and month that data.dates specifies"});
  check_fails(try_read(each_minute(), "time,a\n@00:00,1 W\n@00:01,1 V\n"), ErrorKind::Malformed,
              {"t:3", "a different unit"});
  DataSpec named = each_minute();
  named.table.sensor_columns = {"who"};
  check_fails(try_read(named, "time,who,what\n@00:00,a,1\n"), ErrorKind::Mismatch,
              {"data.value_column"});
  std::string many = "time,sensor,value\n";
  for (int i = 0; i <= 4096; ++i) many += "1717149610,s" + std::to_string(i) + ",1\n";
  check_fails(try_read(each_minute(), many), ErrorKind::Mismatch, {"more than 4096 sensors"});
}

TEST_CASE("unreadable readings are counted against the lines of the file", "[input][interval]") {
  std::string text = "time,sensor,value\n@00:00,a\n";
  for (int i = 0; i < 200; ++i) text += "@00:00,a,1\n";
  CHECK(read(each_minute(), text + "@0")
            .notes()
            .remarks.at(0)
            .starts_with("1 of 202 lines cannot be used and are left out; the first error: t:2: "
                         "the line has 2 columns"));
}

TEST_CASE("a long table suggests a round interval", "[input][interval]") {
  const auto suggested = [](const std::string& text) {
    const auto ms = interval_of_long_table({"t"}, text_files({{"t", dated(text)}}));
    return ms ? *ms : -1;
  };
  CHECK(suggested(kInflux) == 60'000);
  CHECK(suggested("time,sensor,value\n@00:00,a,1\n@00:01,b,1\n@05:02,a,1\n") == 300'000);
  CHECK(suggested("time,sensor,value,other\n@00:00,a,1,2\n") == 0);
}

}  // namespace interval_table_test
}  // namespace signet::test
