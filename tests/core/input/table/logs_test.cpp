// Tables as loggers write them: JSON lines, spaces, units, no header, and labels in paths.
#include <cmath>

#include "core/input/table/csv_number.hpp"
#include "core/input/table/json_lines.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace logs_test {

using Floats = std::vector<float>;
using Texts = std::vector<std::string>;

DataSpec table(const Texts& features = {}) {
  DataSpec spec;
  spec.format = "csv";
  spec.feature_columns = features;
  return spec;
}

Result<Dataset> try_read(const DataSpec& spec, const std::string& text) {
  return parse_csv(spec, view_bytes(text), "t");
}

Dataset taken(Result<Dataset> data) {
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

Floats values(const DataSpec& spec, const std::string& text) {
  INFO(text);
  return raw_features(taken(try_read(spec, text)));
}

Floats piped(const DataSpec& spec, const std::string& text) {
  const Streamed streamed(spec, "-", text_files({{"-", text}}, 1, true));
  CHECK(streamed.error == "");
  return streamed.values;
}

TEST_CASE("a unit may have a star in place of a degree sign", "[core][input]") {
  const auto quantity = split_unit("20.5*C");
  REQUIRE(quantity);
  CHECK(quantity->number == "20.5");
  CHECK(quantity->unit == "*C");
  CHECK_FALSE(split_unit("20.5*"));
  CHECK_FALSE(split_unit("2*5"));
}

TEST_CASE("JSON lines have a column for each value, also for nested ones", "[input][json]") {
  const Dataset data =
      taken(try_read(table(), R"({"t": 1.5, "air": {"rh": "40 %", "ok": true}, "acc": [1, -2e1]}

{"acc": [3, 4], "air": {"rh": null, "ok": false}, "t": NaN}
{"t": 7}
)"));
  CHECK(data.notes().columns == Texts{"t", "air.rh", "air.ok", "acc.0", "acc.1"});
  CHECK(same_values(raw_features(data),
                    {1.5, 40, 1, 1, -20, NAN, NAN, 0, 3, 4, 7, NAN, NAN, NAN, NAN}));
}

TEST_CASE("a damaged JSON line costs only itself", "[input][json]") {
  DataSpec spec = table();
  spec.unreadable_max = 0.7;
  const std::string deep = "{\"a\":" + std::string(100'000, '[') + "\n";
  const Dataset data =
      taken(try_read(spec, "{\"x\": 1}\n{\"cut\": 2, \"x\n" + deep + "[1]\n{\"x\": 2}\n{\"x\": "));
  CHECK(raw_features(data) == Floats{1, 2});
  REQUIRE(data.notes().causes.size() == 4);
  CHECK(data.notes().causes[0].starts_with("t:2: the line is not one JSON object"));
  CHECK(data.notes().causes[1].starts_with("t:3: the JSON is nested more than 16 levels deep"));
}

TEST_CASE("JSON past a limit, or not in lines, is refused with a remedy", "[input][json]") {
  const auto nested = [](std::size_t levels) {
    return "{\"a\":" + std::string(levels - 1, '[') + "1" + std::string(levels - 1, ']') + "}\n";
  };
  CHECK(values(table(), nested(kJsonDepthMax)) == Floats{1});
  std::string wide = "{\"a\":[0";
  for (std::size_t i = 0; i < kJsonColumnsMax; ++i) wide += ",0";
  const TextDisk remedies{
      {nested(kJsonDepthMax + 1), "t:1: the JSON is nested more than 16 levels"},
      {wide + "]}\n", "more than 4096 different keys"},
      {"{\"" + std::string(257, 'k') + "\": 1}\n", "more than 256 bytes"},
      {"[{\"x\": 1}]\n", "not one object per line"},
      {"{\n  \"x\": 1\n}\n", "not one object per line"}};
  for (const auto& [text, remedy] : remedies)
    check_fails(try_read(table(), text), ErrorKind::Malformed, {remedy, "jq -c"});
  check_fails(try_read(table(), "{\"x\": 1}\n" + std::string(kRecordBytesMax + 1, ' ')),
              ErrorKind::Malformed, {"t:2", "16 MiB"});
}

TEST_CASE("keys that appear late are read if the job names them, and else reported",
          "[input][json]") {
  std::string text;
  for (std::size_t i = 0; i < kFirstLines; ++i) text += "{\"x\": 1}\n";
  text += "{\"x\": 2, \"y\": 3}\n";
  CHECK(values(table({"x", "y"}), text).back() == 3);
  CHECK(taken(try_read(table(), text)).notes().remarks.at(0).find("such as 'y'") !=
        std::string::npos);
  CHECK(same_values(piped(table({"x", "y"}), "{\"x\": 1}\n{\"y\": 2}\n"), {1, NAN, NAN, 2}));
  check_fails(try_read(table({"x", "y"}), "{\"x\": 1}\n"), ErrorKind::Mismatch,
              {"'y' is not in the header"});
}

TEST_CASE("spaces separate columns where nothing else does", "[input]") {
  for (const char* text : {"x y\n1 2.5\n3 4\n", "   x     y \n 1.0   2.5\n\n  \n 3.0 \t 4.0\n",
                           "# x y\n1e0 2.5e0\n3e0 4e0\n",
                           "time x y\n2024-05-31 12:00:00 1 2.5\n2024-05-31 12:00:01 3 4\n",
                           "day clock x y\n2024-05-31 12:00:00 1 2.5\n2024-05-31 12:00:01 3 4\n",
                           "x y \"the room\"\n1 2.5 \"a b\"\n3 4 c\n"}) {
    CHECK(values(table({"x", "y"}), text) == Floats{1, 2.5, 3, 4});
    CHECK(piped(table({"x", "y"}), text) == Floats{1, 2.5, 3, 4});
  }
  CHECK(values(table(), "x y\n1 2.5\n3 4\n") == Floats{1, 2.5, 3, 4});
  CHECK(values(table(), "day clock x y\n5/31/24 3:00p 1 2.5\n5/31/24 3:30p 3 4\n") ==
        Floats{1, 2.5, 3, 4});
  CHECK(values(table(), "time x\n2024-05-31 12:00 1013\n2024-05-31 12:01 -3\n") ==
        Floats{1013, -3});
  CHECK(values(table({"x", "y"}), "x y\n100 200\n") == Floats{100, 200});
  CHECK(values(table(), "air pressure\n100 200\n") == Floats{100'200});
}

TEST_CASE("a line of readings is no header, but a header may have numbers", "[input]") {
  for (const char* text : {"at,tag,pv\n2024-05-31 12:00,rpm,on\n2024-05-31 12:00,bar,2\n",
                           "id,tag,pv\n7,bar,2\n8,rpm,900\n9,bar,2\n"})
    check_fails(try_read(table({"rpm"}), text), ErrorKind::Mismatch,
                {"t:1", "'rpm' is not in the header"});
  CHECK(values(table({"gain"}), "blue,red,amplifier\n450,650,gain\n1,2,3\n4,5,6\n") ==
        Floats{3, 6});
}

TEST_CASE("cells may have the unit of their column", "[input]") {
  const std::string text = "t;rh;a\n21,5 °C;40%;1,5e1 m/s2\n-3°C;41;NA\n4 °C;42 %;2 m/s2\n";
  CHECK(same_values(values(table(), text), {21.5, 40, 15, -3, 41, NAN, 4, 42, 2}));
  CHECK(same_values(piped(table({"p", "q"}), "p,q\n1 W,\n2 W,3 V\n"), {1, NAN, 2, 3}));
  check_fails(try_read(table(), "p\n900 W\n950 W\n1.2 kV\n"), ErrorKind::Malformed,
              {"t:4", "'1.2 kV'", "the same unit"});
  check_fails(try_read(table(), "p\n900\n950\n12m\n"), ErrorKind::Malformed,
              {"t:4", "the same unit"});
  check_fails(load_dataset(table(), "d", Part::Train,
                           text_files({{"d/a.csv", "p\n9 W\n"}, {"d/b.csv", "p\n9 kWh\n"}})),
              ErrorKind::Mismatch, {"d/b.csv", "'kWh', but 'W'"});
}

TEST_CASE("a column with units is left out if the model has no input for it", "[input]") {
  DataSpec spec = table();
  const std::string text = "x,supply,room\n1,5V,hall\n2,5V,hall\n";
  spec.input = {1};
  CHECK(values(spec, text) == Floats{1, 2});
  spec.input = {2};
  CHECK(values(spec, text) == Floats{1, 5, 2, 5});
}

TEST_CASE("data.header names the columns of files that have no header", "[input]") {
  DataSpec spec = table({"x", "y"});
  spec.table.header = {"y", "kind", "x"};
  spec.label_column = "kind";
  spec.classes = 2;
  spec.class_names = {"off", "on"};
  for (const char* text :
       {"2,on,1\n4,off,3\n", "2 on 1  \n4 off 3  \n", "x,y,kind\n1,2,on\n3,4,off\n"}) {
    CHECK(values(spec, text) == Floats{1, 2, 3, 4});
    CHECK(piped(spec, text) == Floats{1, 2, 3, 4});
  }
  CHECK(piped(spec, "2,1\n4,3\n") == Floats{1, 2, 3, 4});
  check_fails(try_read(spec, "2,1\n4,3\n"), ErrorKind::Mismatch,
              {"the rows have 2 columns, but data.header names 3"});
  check_fails(try_read(table(), "2,1\n4,3\n"), ErrorKind::Malformed, {"data.header"});
}

Texts labels_of(const DataSpec& spec, const Texts& paths, Part part = Part::Train) {
  TextDisk disk;
  for (const std::string& path : paths) disk[path] = "x\n1\n";
  const Dataset data = taken(load_dataset(spec, "d", part, text_files(disk)));
  Texts labels;
  for (const std::int32_t label : data.labels())
    labels.push_back(data.notes().classes.at(static_cast<std::size_t>(label)));
  return labels;
}

TEST_CASE("the name of a file or folder can be the label of its rows", "[input]") {
  DataSpec spec = table();
  spec.classes = 9;
  spec.gathers_classes = true;
  spec.table.label_from = LabelSource::File;
  CHECK(labels_of(spec, {"d/0_12.csv", "d/co2.3f2a.csv", "d/sit down 2024-05-31.csv",
                         "d/test_1.csv", "d/walk_01.csv"}) ==
        Texts{"0", "co2", "sit down", "test", "walk"});
  spec.table.label_from = LabelSource::Folder;
  const Texts tree{"d/test/on/1.csv", "d/train/off/1.csv", "d/train/on/1.jsonl"};
  CHECK(labels_of(spec, tree) == Texts{"off", "on"});
  CHECK(labels_of(spec, tree, Part::Test) == Texts{"on"});
  CHECK(Streamed(spec, "d", text_files({{"d/on/1.csv", "x\n7\n"}})).values == Floats{7});
  check_fails(try_read(spec, "x\n1\n"), ErrorKind::Mismatch, {"the path gives no label"});
  spec.table.label_from = LabelSource::File;
  spec.gathers_classes = false;
  spec.class_names = {"fan_1", "fan_2"};
  CHECK(labels_of(spec, {"d/FAN_1.csv", "d/fan_2_07.csv"}) == Texts{"fan_1", "fan_2"});
  check_fails(try_read(spec, "x\n1\n"), ErrorKind::Mismatch,
              {"the label 't' is none of the job's classes"});
}

TEST_CASE("a board's own names of columns are replaced in every header", "[input]") {
  for (const char* text : {"Log\nco2_PPM,x\n1,2\nx,co2_PPM\n4,3\n",
                           "{\"CO2_ppm\": 1, \"x\": 2}\n{\"CO2_ppm\": 3, \"x\": 4}\n"}) {
    DataFiles files = text_files({{"t", text}});
    files.renamed = {{"CO2_ppm", "co2"}, {"absent", "y"}};
    const Dataset data = taken(load_dataset(table(), "t", Part::Train, files));
    CHECK(data.notes().columns == Texts{"co2", "x"});
    CHECK(raw_features(data) == Floats{1, 2, 3, 4});
    CHECK(Streamed(table({"x", "co2"}), "t", files).values == Floats{2, 1, 4, 3});
  }
}

}  // namespace logs_test
}  // namespace signet::test
