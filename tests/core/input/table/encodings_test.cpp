// Logs in other encodings than UTF-8, with and without data.encoding.
#include <string>
#include <vector>

#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet::encodings_test {

using Texts = std::vector<std::string>;
using Floats = std::vector<float>;

DataSpec classes_of(const std::string& label, const std::string& encoding = "") {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.gathers_classes = true;
  spec.label_column = label;
  spec.table.encoding = encoding;
  return spec;
}

Result<Dataset> load(const DataSpec& spec, const std::string& text, const std::string& own = "") {
  DataFiles files = test::text_files({{"t.csv", text}}, 7);
  files.encoding = own;
  return load_dataset(spec, "t.csv", Part::Train, files);
}

Dataset loaded(const DataSpec& spec, const std::string& text, const std::string& own = "") {
  auto data = load(spec, text, own);
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

/// The message must have `problem`, and both remedies.
void check_refused(const DataSpec& spec, const std::string& text, const std::string& problem) {
  const auto data = load(spec, text);
  REQUIRE_FALSE(data);
  INFO(data.error().message);
  CHECK(data.error().cause == Cause::InvalidText);
  for (const std::string& part : Texts{problem, "save the file as UTF-8", "data.encoding"})
    CHECK(data.error().message.find(part) != std::string::npos);
}

std::string repeated(const std::string& line, int count) {
  std::string text;
  for (int i = 0; i < count; ++i) text += line;
  return text;
}

TEST_CASE("names, labels, units and numbers are read in data.encoding", "[input][encoding]") {
  const std::string western =
      "Ger\xE4t;W\xE4rme;Last\nl\xE4uft;20,5 \xB0K;1\xA0"
      "234,5\nsteht;21,5 \xB0K;7,5\n";
  // The board's own encoding overrides that of the job.
  for (const auto& [of_job, own] : {std::pair("windows-1252", ""), {"koi8-r", "latin1"}}) {
    const Dataset data = loaded(classes_of("Gerät", of_job), western, own);
    CHECK(data.notes().columns == Texts{"Wärme", "Last"});
    CHECK(data.notes().classes == Texts{"läuft", "steht"});
    CHECK(data.notes().rows.units.at("Wärme") == "°K");
    CHECK(test::raw_features(data) == Floats{20.5F, 1234.5F, 21.5F, 7.5F});
  }
  // The second byte of this character is that of the separator.
  const Dataset japanese = loaded(classes_of("y", "cp932"), "x|y\n1|\x83\x7C\n2|b\n");
  CHECK(japanese.notes().classes == Texts{"b", "ポ"});
}

TEST_CASE("invalid bytes in what the job uses are an error with the line", "[input][encoding]") {
  const DataSpec plain = classes_of("y");
  check_refused(plain, "Log\nW\xE4rme,y\n1,a\n2,b\n",
                "t.csv:2: the column name 'W?rme' is not valid UTF-8");
  check_refused(classes_of("Gerät"), "x,Ger\xE4t\n1,a\n", "t.csv:1: the column name 'Ger?t'");
  check_refused(plain, "x,y\n1,a\n2,T\xFCr\n", "t.csv:3: column 2 ('y'): 'T?r' is not valid");
  check_refused(plain, "x,y\n,a\n2 \xB5m,a\n3 \xB5m,b\n", "t.csv:3: the unit '?m'");
  check_refused(plain, "{\"x\":1,\"y\":\"a\"}\n{\"x\":2,\"y\":\"T\xFCr\"}\n", "t.csv:2: column 2");
  check_refused(classes_of("y", "windows-1252"), "x\x81,y\n1,a\n", "not valid windows-1252");
  check_refused(plain, std::string("x\0,\0y\0\n\0", 8), "t.csv:1: the text has the zero bytes");
  DataSpec words = plain, groups = plain, times = plain;
  words.table.categories = {{"w", {"Tür", "Tor"}}};
  groups.series.group_column = "w";
  for (const DataSpec& spec : {words, groups})
    check_refused(spec, "x,w,y\n1,Tor,a\n2,T\xFCr,b\n", "t.csv:3: column 2 ('w'): 'T?r'");
  times.table.time_from = "{día} {hora}";
  check_refused(times,
                "d\xED"
                "a,hora,x,y\n2026-01-01,10:00,1,a\n",
                "the column name 'd?a'");
}

TEST_CASE("a rare class in another encoding is not lost among the bad lines", "[input][encoding]") {
  const std::string usual = "x,y\n" + repeated("1,a\n2,b\n", 1000), rare = "3,St\xF6rung\n";
  check_refused(classes_of("y"), usual + repeated(rare, 3), "t.csv:2002: column 2 ('y')");
  const Dataset noisy = loaded(classes_of("y"), usual + rare);
  CHECK(noisy.notes().classes == Texts{"a", "b"});
  CHECK(noisy.notes().lines_left_out == 1);
  CHECK(load(with_independent_rows(classes_of("y")), usual + repeated(rare, 3)));
}

TEST_CASE("invalid bytes do no harm where the job does not use them", "[input][encoding]") {
  DataSpec spec = classes_of("y");
  spec.feature_columns = {"x"};
  for (const char* text : {"# K\xFChler\nx,gepr\xFCht,y\n\xB0K,,\n1,T\xFCr,a\n2,T\xFCr,b\n",
                           "{\"x\":1,\"\xFC\":\"\xFC\",\"y\":\"a\"}\n{\"x\":2,\"y\":\"b\"}\n"})
    CHECK(test::raw_features(loaded(spec, text)) == Floats{1, 2});
  spec.table.categories = {{"w", {"on"}}};
  CHECK(test::raw_features(loaded(spec, "x,w,y\n1,on,a\n2,arr\xEAt,b\n")) == Floats{1, 1, 2, 0});
}

TEST_CASE("the sensors of a long table need the encoding if they are used", "[input][encoding]") {
  std::string text = "time,sensor,value\n";
  for (const std::string minute : {"0", "1"})
    text += "2026-01-01 10:0" + minute + ",bar,1\n2026-01-01 10:0" + minute + ",W\xE4rme,2\n";
  DataSpec spec;
  spec.format = "csv";
  spec.table.interval_ms = 60'000;
  check_refused(spec, text, "t.csv:3: the sensor 'W?rme'");
  spec.feature_columns = {"bar"};
  CHECK(test::raw_features(loaded(spec, text)) == Floats{1, 1});
  spec.feature_columns = {"bar", "Wärme"};
  check_refused(spec, text, "t.csv:3: the sensor 'W?rme'");
  CHECK(test::raw_features(loaded(spec, text, "latin1")) == Floats{1, 2, 1, 2});
}

TEST_CASE("a column of data.rename is found in the board's encoding", "[input][encoding]") {
  DataFiles files = test::text_files({{"t.csv", "x,Ger\xE4t\n1,a\n2,b\n"}});
  files.renamed = {{"Gerät", "y"}};
  test::check_fails(load_dataset(classes_of("y"), "t.csv", Part::Train, files), ErrorKind::Mismatch,
                    {"'Ger?t' is not valid UTF-8"});
  files.encoding = "latin1";
  CHECK(load_dataset(classes_of("y"), "t.csv", Part::Train, files));
}

}  // namespace signet::encodings_test
