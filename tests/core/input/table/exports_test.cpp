// Exports of other programs as they are: MQTT messages, Home Assistant, Grafana, Edge Impulse.
#include <cmath>

#include "core/input/table/csv_number.hpp"
#include "core/input/table/json_lines.hpp"
#include "core/input/table/reading_times.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace exports_test {

using Floats = std::vector<float>;
using Texts = std::vector<std::string>;

DataSpec table(const Texts& features = {}) {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = features;
  return spec;
}

DataSpec each_minute(const Texts& features = {}) {
  DataSpec spec = table(features);
  spec.table.interval_ms = 60'000;
  return spec;
}

DataSpec with_label(DataSpec spec, const std::string& column, const Texts& classes) {
  spec.label_column = column;
  spec.class_names = classes;
  spec.classes = 4;
  spec.gathers_classes = classes.empty();
  return spec;
}

/// Each @ becomes a date and the hour 10, and each ' a double quote.
std::string written(std::string text) {
  std::ranges::replace(text, '\'', '"');
  for (std::size_t at = 0; (at = text.find('@')) != std::string::npos;)
    text.replace(at, 1, "2024-05-31T10:");
  return text;
}

Dataset taken(Result<Dataset> data) {
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

Dataset read(const DataSpec& spec, const std::string& text) {
  INFO(text);
  return taken(parse_csv(spec, view_bytes(written(text)), "t"));
}

Floats piped(const DataSpec& spec, const std::string& text) {
  const Streamed streamed(spec, "-", text_files({{"-", written(text)}}, 1, true));
  CHECK(streamed.error == "");
  CHECK(streamed.problems.empty());
  return streamed.values;
}

/// A line of mosquitto_sub -F %j or %J.
std::string message(const std::string& time, const std::string& topic, const std::string& payload) {
  return "{'tst':'@" + time + ".500000Z+0100','topic':'" + topic +
         "','qos':0,'retain':0,'payloadlen':9,'payload':" + payload + "}\n";
}

TEST_CASE("the values of MQTT messages are sensors named after topic and key", "[input][exports]") {
  const std::string nested = message("00:00", "door", "'open'") +
                             message("00:01", "tele/plug", "{'Time':'@00:01','E':{'W':30}}") +
                             message("00:02", "hall/t", "21.5") + message("00:03", "ping", "{}") +
                             message("01:00", "tele/plug", "{'E':{'W':40}}") +
                             message("01:30", "tele/plug", "{'E':{'W':60}}") +
                             message("02:00", "door", "'shut'") +
                             message("02:01", "hall/t", "null");
  const std::string quoted =
      message("00:00", "door", R"('\'open\'')") +
      message("00:01", "tele/plug", R"('{\'Time\':\'@00:01\',\'E\':{\'W\':30}}')") +
      message("00:02", "hall/t", "'21.5'") + message("00:03", "note", "'{cut'") +
      message("01:00", "tele/plug", R"('{\'E\':{\'W\':40,\'V\':NaN}}')") +
      message("01:30", "tele/plug", R"('{\'E\':{\'W\':60}}')") +
      message("02:00", "door", "'shut'") + message("02:01", "hall/t", "null");
  const DataSpec spec = with_label(each_minute({"tele/plug.E.W", "hall/t"}), "door", {});
  for (const std::string& text : {nested, quoted}) {
    const Dataset data = read(spec, text);
    CHECK(same_values(raw_features(data), {30, 21.5, 50, 21.5, 60, NAN}));
    CHECK(data.notes().classes == Texts{"open", "shut"});
    CHECK(std::ranges::equal(data.labels(), std::vector{0, 0, 1}));
    CHECK(data.notes().remarks.empty());
    CHECK(same_values(piped(spec, text), raw_features(data)));
  }
}

TEST_CASE("a message may have its time anywhere, and its topic before it", "[input][exports]") {
  for (const char* text : {"{'topic':'a','payload':{'x':1},'timestamp':1717149600000}\n"
                           "{'topic':'b b','payload':{'x':7},'timestamp':1717149601000}\n",
                           "{'topic':'a','payload':{'x':1,'last_seen':1717149600}}\n"
                           "{'topic':'b b','payload':{'x':7,'last_seen':1717149601}}\n",
                           "a {'Time':'@00:00','x':1}\nb b {'Time':'@00:01','x':7}\n",
                           "Online\na {'Time':'@00:00','x':1}\nb b {'Time':'@00:01','x':7}\n",
                           "time,topic,qos,payload\n@00:00,a.x,0,1\n@00:01,b b.x,0,7\n"}) {
    CHECK(raw_features(read(each_minute({"a.x", "b b.x"}), text)) == Floats{1, 7});
    CHECK(piped(each_minute({"a.x", "b b.x"}), text) == Floats{1, 7});
  }
}

TEST_CASE("a job that names the payload reads messages as plain rows", "[input][exports]") {
  const std::string text = message("00:00", "a", "{'x':1}") + message("00:10", "b", "{'x':3}");
  CHECK(raw_features(read(table({"payload.x"}), text)) == Floats{1, 3});
  CHECK(raw_features(read(each_minute({"payload.x"}), text)) == Floats{2});
  CHECK(raw_features(read(table({"payload.x"}), "a {'x':1}\nb {'x':3}\n")) == Floats{1, 3});
}

TEST_CASE("descriptions of devices are no sensors", "[input][exports]") {
  std::string list = "[0";
  for (std::size_t i = 0; i < kMessageValuesMax; ++i) list += ",0";
  const Dataset data =
      read(each_minute(), message("00:00", "bridge/devices", list + "]") +
                              message("00:00", "homeassistant/sensor/t/config", "{'n':1}") +
                              message("00:00", "acc", "[4,5]"));
  CHECK(data.notes().columns == Texts{"acc.0", "acc.1"});
  CHECK(raw_features(data) == Floats{4, 5});
}

TEST_CASE("a sensor may first appear in a later file", "[input][exports]") {
  const DataFiles files = text_files(
      {{"d/1.jsonl", written(message("00:00", "t", "1"))},
       {"d/2.jsonl", written(message("01:00", "door", "'open'") + message("01:00", "h", "9"))},
       {"d/3.jsonl", written(message("02:00", "t", "3") + message("02:00", "new", "0"))}});
  const Dataset data =
      taken(load_dataset(with_label(each_minute({"t", "h"}), "door", {}), "d", Part::Train, files));
  CHECK(raw_features(data) == Floats{1, 9, 3, 9});
  CHECK(data.notes().remarks.at(0).starts_with("the sensors 'door', 'h' are not in d/1.jsonl"));
}

TEST_CASE("a renamed topic renames its values, unless the job or another entry names them",
          "[input][exports]") {
  DataFiles files =
      text_files({{"d/1.jsonl", written(message("00:00", "tele/a", "{'e':{'w':1},'v':2,'t':3}") +
                                        message("00:00", "tele/ab", "{'v':4}"))}});
  files.renamed = {{"tele/a", "meter"}, {"tele/a.v", "volts"}};
  const DataSpec spec = each_minute({"meter.e.w", "volts", "tele/a.t", "tele/ab.v"});
  CHECK(raw_features(taken(load_dataset(spec, "d", Part::Train, files))) == Floats{1, 2, 3, 4});
}

TEST_CASE("a label or target that no file has is named", "[input][exports]") {
  DataFiles files = text_files({{"d/1.jsonl", written(message("00:00", "t", "1"))},
                                {"d/2.jsonl", written(message("01:00", "gate", "1"))}});
  DataSpec spec = each_minute({"t"});
  SECTION("label") {
    spec = with_label(spec, "door", {});
  }
  SECTION("target") {
    spec.target_columns = {"door"};
  }
  check_fails(load_dataset(spec, "d", Part::Train, files), ErrorKind::Mismatch,
              {"have the sensor 'door'; their sensors are 'gate', 't'", "data.rename"});
  files.renamed = {{"gate", "door"}};
  CHECK(taken(load_dataset(spec, "d", Part::Train, files)).size() == 1);
}

TEST_CASE("sensors that the job does not list have no limit", "[input][exports]") {
  std::string text = "time,sensor,value\n";
  for (int i = 0; i < 5000; ++i) text += "@00:00,s" + std::to_string(i) + ",1\n";
  CHECK(raw_features(read(each_minute({"A"}), text + "@00:00,a,2\n")) == Floats{2});
}

TEST_CASE("JSON lines may have a title and any line ends", "[input][exports]") {
  for (const char* text : {"{'x':1}\r{'x':2}\r", "{'x':1}\r\n\r\n{'x':2}\r\n",
                           "Online\n{'x':1}\n{'x':2}\n", "# log, new\n```\n{'x':1}\n{'x':2}"}) {
    CHECK(raw_features(read(table({"x"}), text)) == Floats{1, 2});
    CHECK(piped(table({"x"}), text) == Floats{1, 2});
  }
  check_fails(parse_csv(table(), view_bytes(written("{'x':1}\r\n{'x':2}\r{\n")), "t"),
              ErrorKind::Malformed, {"t:3"});
  check_fails(parse_csv(table(), view_bytes(written("@00:00 a {'x':1,'y':2}\n")), "t"),
              ErrorKind::Malformed, {"t:1", "one JSON object per line, remove"});
}

TEST_CASE("the attributes of a thermostat in Home Assistant's history are sensors",
          "[input][exports]") {
  for (const std::string names : {"entity_id,state,last_changed", "Entity Id,State,Last Changed"}) {
    const Dataset data =
        read(each_minute({"climate.a.current_temperature", "climate.a.temperature", "sensor.t"}),
             names +
                 ",current_temperature,hvac_action,target_temp_high,temperature\n"
                 "climate.a,heat,@00:00Z,19.5,idle,,21\nsensor.t,4,@00:00Z\nsensor.t,5,@01:00Z");
    CHECK(raw_features(data) == Floats{19.5, 21, 4, 19.5, 21, 5});
    CHECK(data.notes().remarks.empty());
  }
}

TEST_CASE("a sensor that reports times does not give the rows their times", "[input][exports]") {
  DataSpec spec = each_minute();
  spec.series.rows = 2;
  CHECK(raw_features(read(spec,
                          "entity_id,state,last_changed\nt,1,@00:00Z\nt,2,@01:00Z\n"
                          "end_time,@50:00Z,@00:00Z\nend_time,@20:00Z,@01:00Z\n")) == Floats{1, 2});
}

TEST_CASE("the prefixes of a unit are converted", "[input][exports]") {
  CHECK(raw_features(read(table(), "p\n2.5 kW\n200 W\n500 mW\n100 W\n")) ==
        Floats{2500, 200, 0.5, 100});
  CHECK(raw_features(read(table(), "p\n2 kW\n3 kW\n250 W\n")) == Floats{2, 3, 0.25});
  CHECK(raw_features(read(each_minute(), "time,p\n@00:00,500 W\n@00:01,1.5 kW\n")) == Floats{1000});
  const DataFiles files = text_files({{"d/a.csv", "p\n9 W\n"}, {"d/b.csv", "p\n9 kW\n"}});
  CHECK(raw_features(taken(load_dataset(table(), "d", Part::Train, files))) == Floats{9, 9000});
  CHECK(unit_factor("kPa", "hPa") == 10.0);
  for (const auto& [from, to] : {std::pair("kWh", "W"), {"m", "ms"}, {"min", "in"}, {"k", ""}})
    CHECK_FALSE(unit_factor(from, to));
}

TEST_CASE("control characters change no number, word or label", "[input][exports]") {
  DataSpec spec = with_label(table({"x"}), "y", {});
  spec.missing_codes = {"ERR"};
  spec.table.categories = {{"w", {"a b", "c"}}};
  const std::string nul(1, '\0');
  const Dataset data =
      read(spec, "x,w,y\n'1\r\n\r\n',a\tb,'on\r\n'\n'ERR\n',\x1B[1;32mc\x1B[0m,on\n3,c" + nul +
                     ",off" + nul + "\n");
  CHECK(same_values(raw_features(data), {1, 1, 0, NAN, 0, 1, 3, 0, 1}));
  CHECK(data.notes().classes == Texts{"off", "on"});
}

TEST_CASE("a class that the job lists is no missing value", "[input][exports]") {
  DataSpec spec = with_label(table(), "y", {"ok", "ERR"});
  spec.missing_codes = {"ERR"};
  const Dataset data = read(spec, "x,y\n1,ok\nERR,ERR\n");
  CHECK(same_values(raw_features(data), {1, NAN}));
  CHECK(std::ranges::equal(data.labels(), std::vector{0, 1}));
}

TEST_CASE("the times of JavaScript and mosquitto_sub are read", "[input][exports]") {
  const TextDisk times{
      {"Mon Mar 03 2025 00:10:00 GMT+0100 (Central European Standard Time)",
       "2025-03-03T00:10:00+01:00"},
      {"Mon Mar 03 2025 00:10:00 GMT-0330 (Neufundland-Normalzeit)", "2025-03-03T00:10:00-03:30"},
      {"Mon Mar 03 2025 00:10:00 GMT+0000", "2025-03-03T00:10:00Z"},
      {"3/13/2025, 1:10:00\xE2\x80\xAFPM", "2025-03-13T13:10:00"},
      {"2025-03-03T00:10:00.250000Z+0200", "2025-03-03T00:10:00.250+02:00"}};
  for (const auto& [text, iso] : times) {
    const auto time = parse_time(text);
    CHECK((time ? iso_text(*time) : text) == iso);
  }
}

TEST_CASE("testing/ beside training/ has the test data", "[input][exports]") {
  const DataFiles files =
      text_files({{"d/training/idle.1.csv", "x\n1\n"}, {"d/testing/idle.2.csv", "x\n2\n"}});
  DataSpec named = with_label(table(), "", {});
  named.table.label_from = LabelSource::File;
  for (const DataSpec& spec : {named, table()})
    for (const Part part : {Part::Train, Part::Test, Part::Evaluation, Part::Any})
      CHECK(raw_features(taken(load_dataset(spec, "d", part, files))) ==
            Floats{part == Part::Train ? 1.0F : 2.0F});
}

ReadingTimes scanned(const std::string& text) {
  const Source source{"t"};
  auto times =
      scan_readings({&source, 1}, {}, text_files({{"t", written(text)}}), ScannedTables::Long);
  if (!times) FAIL(times.error().message);
  return *std::move(times);
}

TEST_CASE("a scan tells each sensor's interval and the rows that it gives", "[input][exports]") {
  const std::string text =
      "time,sensor,value\n@00:00,a,1\n@00:01,a,1\n@00:02,a,1\n@00:00,b,1\n@10:00,b,1\n"
      "2024-05-31T15:00:00,c,1\n";
  const ReadingTimes times = scanned(text);
  CHECK(times.usual_ms() == 1000);
  CHECK(times.usual_ms("b") == 600'000);
  CHECK(times.fill(60'000).fresh == 3);
  CHECK(times.fill(60'000).rows == read(each_minute(), text).size());
}

TEST_CASE("a scan finds the order of day and month", "[input][exports]") {
  const auto order = [](const std::string& second) {
    const ReadingTimes times =
        scanned("time,sensor,value\n04/03/2025 10:00,a,1\n" + second + " 10:00,a,1\n");
    return std::pair(times.dates, times.dates_are_guessed);
  };
  CHECK(order("13/12/2025") == std::pair(DateOrder::DayFirst, false));
  CHECK(order("04/13/2025") == std::pair(DateOrder::MonthFirst, false));
  CHECK(order("05/03/2025") == std::pair(DateOrder::DayFirst, true));
  CHECK(order("04/04/2025") == std::pair(DateOrder::MonthFirst, true));
}

}  // namespace exports_test
}  // namespace signet::test
