// One odd row must not change what a private job reads from the other rows.

#include <algorithm>
#include <cstddef>
#include <limits>
#include <string>
#include <vector>

#include "core/base/cause.hpp"
#include "core/base/random.hpp"
#include "core/data/settings/spec.hpp"
#include "core/input/description.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/job/privacy_checks.hpp"
#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace independent_rows_test {

using Lines = std::vector<std::string>;
constexpr std::size_t kRows = 240;
constexpr const char* kClasses = R"(label = "state", classes = ["off", "on"])";

DataSpec spec_of(const std::string& data, std::string more = "") {
  if (data.find("targets") != std::string::npos) more += "model.loss = \"mean_squared_error\"\n";
  const auto job = parse_job("name = \"j\"\nmodel.layers = [{ type = \"dense\" }]\ndata = { " +
                                 data + " }\nprivacy = { epsilon = 3, ranges = [0, 9] }\n" + more,
                             "job.toml");
  INFO((job ? "" : job.error().message));
  REQUIRE(job);
  return training_data_spec(*job);
}

DataSpec table_spec(const std::string& keys = kClasses,
                    const std::string& features = R"("u", "v")") {
  return spec_of("format = \"csv\", features = [" + features + "], " + keys);
}

/// In `row`, # is the row's number, @ its time, and $ its label.
struct Table {
  DataSpec spec;
  std::string header, row;

  std::string line(std::size_t i) const {
    const std::string time = "2024-05-13 1" + std::to_string(i / 60) + ":" +
                             std::to_string(i % 60 / 10) + std::to_string(i % 10);
    std::string text;
    for (const char c : row)
      text += c == '#'   ? std::to_string(i)
              : c == '@' ? time
              : c == '$' ? std::string(i % 3 == 0 ? "on" : "off")
                         : std::string(1, c);
    return text + "\n";
  }
  std::string text(const std::string& odd = "", std::size_t before = 0) const {
    std::string all = header;
    for (std::size_t i = 0; i < kRows; ++i) all += (i == before ? odd : "") + line(i);
    return before == kRows ? all + odd : all;
  }
};

std::vector<Table> tables() {
  const std::string classes = kClasses;
  return {
      {table_spec(), "u,v,state\n", "#.125,0.5,$"},
      {table_spec(), "u;v;state\n", "#,125;0,5;$"},
      {table_spec(), "u v state\n", "#.125 0.5 $"},
      {table_spec(), "\"u\",\"v\",\"state\"\n", "\"#.125\",\"3\",\"$\""},
      {table_spec(), "u,v,state\n", "# W,3 %,$"},
      {table_spec(), "", R"({"u": #.125, "v": 3, "state": "$"})"},
      {table_spec(R"(label = "payload.state", classes = ["off", "on"])", R"("payload.u")"), "",
       R"(room/1 {"u": #.125, "state": "$"})"},
      {table_spec(R"(targets = ["y"])"), "u,v,y\n", "#.125,0.5,#"},
      {table_spec(classes + R"(, time = ["hour", "weekday"])"), "time,u,v,state\n", "@,#.5,1,$"},
      {table_spec(classes + R"(, categories = { w = ["off", "on"] })"), "u,v,w,state\n", "#,1,$,$"},
  };
}

Lines odd_lines(const Table& table, Rng& rng) {
  using namespace std::string_literals;
  Lines lines{"1,1,party",
              "1,1,1,party",
              "\"1,234\",1,on",
              "\"5,5\",1,on",
              "1.234;5.5;on",
              "1,1,\"on",
              "\"",
              "u,v,other",
              "u,x,y",
              "u;v;other",
              "u v other",
              "time,u,x,state",
              "1 kW,2 kg,on",
              "1e39,inf,on",
              "3e38,-3e38,on",
              "1,1,on,1,1,1",
              "a,b,c,d,e,f",
              "1",
              "a;b;c",
              "a\tb\tc\td",
              "{",
              R"({"u": 1})",
              R"({"x": [1, 2], "u": "y"})",
              "sep=;",
              "\xFF\xFE",
              "\xEF\xBB\xBF",
              "PK\x03\x04",
              "\x1F\x8B",
              "\0\0\0\0"s,
              "1,1,\xE4\xF6",
              "9999-12-31 23:59,1,1,on",
              "05/06/2024 10:00,1,1,on",
              "Total,1,1",
              "# note"};
  const std::string usual = table.line(7);
  for (int i = 0; i < 12; ++i) {
    std::string changed = usual, noise;
    changed[static_cast<std::size_t>(rng.below(changed.size()))] = "\",; \t#{}.-x"[rng.below(11)];
    for (auto n = rng.below(40); n > 0; --n) noise += static_cast<char>(rng.below(256));
    const std::string cut = usual.substr(0, static_cast<std::size_t>(rng.below(usual.size())));
    lines.insert(lines.end(), {changed, noise, cut, cut + usual});
  }
  for (std::string& line : lines)
    std::erase_if(line, [](char c) { return c == '\n' || c == '\r'; });
  return lines;
}

Result<Dataset> read(const DataSpec& spec, const test::TextDisk& files) {
  return load_dataset(spec, files.size() == 1 ? files.begin()->first : "d", Part::Train,
                      test::text_files(files));
}

/// The features and the answer of each sample, as bytes in ascending order.
Lines samples_of(const Result<Dataset>& data) {
  if (!data) {
    FAIL_CHECK(data.error().message);
    return {};
  }
  const std::vector<float> features = test::raw_features(*data);
  const std::size_t width = data->features_count();
  Lines samples;
  for (std::size_t i = 0; i < data->size(); ++i)
    samples.push_back(to_text(std::as_bytes(std::span(features).subspan(i * width, width))) +
                      std::to_string(data->labels().empty() ? 0 : data->labels()[i]));
  std::ranges::sort(samples);
  return samples;
}

bool differs_by_one(const Lines& with_odd, const Lines& usual) {
  return with_odd.size() <= usual.size() + 1 && std::ranges::includes(with_odd, usual);
}

bool tells(const Result<Dataset>& data, const std::string& words) {
  return data && std::ranges::any_of(reservations(data->notes()), [&](const std::string& line) {
           return line.find(words) != std::string::npos;
         });
}

TEST_CASE("an odd line leaves all other samples as they are", "[input][privacy][slow]") {
  Rng rng(1);
  for (const Table& table : tables()) {
    CAPTURE(table.row);
    const Lines usual = samples_of(read(table.spec, {{"t.csv", table.text()}}));
    REQUIRE(usual.size() == kRows);
    for (const std::string& odd : odd_lines(table, rng)) {
      CAPTURE(odd);
      // Before the first line, these bytes would be the signature of another kind of file.
      for (const std::size_t before : {std::size_t{table.header.empty()}, std::size_t{9}, kRows}) {
        CAPTURE(before);
        const auto data = read(table.spec, {{"t.csv", table.text(odd + "\n", before)}});
        CHECK(differs_by_one(samples_of(data), usual));
      }
      if (table.header.empty()) continue;
      for (const char* own_file : {"d/a.csv", "d/c.csv"}) {
        CAPTURE(own_file);
        const auto data =
            read(table.spec, {{own_file, table.header + odd + "\n"}, {"d/b.csv", table.text()}});
        CHECK(differs_by_one(samples_of(data), usual));
      }
    }
  }
}

TEST_CASE("an odd line costs a series only the windows around it", "[input][privacy]") {
  Rng rng(2);
  const Table table{table_spec(R"(targets = ["u"], ahead = 1, window = { rows = 3, step = 4 })"),
                    "time,u,v\n", "@,#.5,1"};
  const std::size_t usual = samples_of(read(table.spec, {{"t.csv", table.text()}})).size();
  REQUIRE(usual == kRows / 4);
  for (const std::string& odd : odd_lines(table, rng))
    for (const std::size_t before : {std::size_t{0}, std::size_t{9}, kRows}) {
      CAPTURE(odd, before);
      const auto data = read(table.spec, {{"t.csv", table.text(odd + "\n", before)}});
      CHECK(samples_of(data).size() + 2 >= usual);
    }
}

TEST_CASE("a line past the limits of a table is skipped", "[input][privacy]") {
  const auto all = tables();
  for (const Table& table : {all[0], all[5]})
    for (const std::string& odd :
         {std::string(kRecordBytesMax + 600'000, 'x'), std::string(kColumnsMax + 1, ',')}) {
      CAPTURE(table.row, odd.size());
      const auto data = read(table.spec, {{"t.csv", table.text(odd + "\n", 220)}});
      CHECK(samples_of(data).size() == kRows);
      CHECK(tells(data, "1 of 241 lines cannot be used"));
    }
}

TEST_CASE("any number of unlisted labels is skipped, also those of files",
          "[input][privacy][slow]") {
  const Table table = tables()[0];
  std::string party, different;
  for (int i = 0; i < 1000; ++i) party += "1,1,party\n";
  for (int i = 0; i < 140'000; ++i) different += "1,1,x" + std::to_string(i) + "\n";
  for (const std::string& odd : {party, different}) {
    const auto data = read(table.spec, {{"t.csv", table.text(odd)}});
    CHECK(samples_of(data).size() == kRows);
    CHECK(tells(data, "is none of the job's classes"));
  }
  const auto by_file = read(table_spec(R"(label_from = "file", classes = ["off", "on"])"),
                            {{"d/on.csv", table.text()}, {"d/party.csv", "u,v\n1,1\n"}});
  CHECK(samples_of(by_file).size() == kRows);
  test::check_fails(read(table.spec, {{"t.csv", table.header + party}}), ErrorKind::Mismatch,
                    {"1000 of 1000 lines cannot be used; the first error", "'party'"});
}

TEST_CASE("a board is told of doubtful numbers, headers and files", "[input][privacy]") {
  const Table table = tables()[0];
  CHECK(tells(read(table.spec, {{"t.csv", table.text("\"1,234\",1,on\n")}}),
              "read as decimal fractions"));
  CHECK(tells(read(table.spec, {{"t.csv", table.text("u,w,state\n", 9)}}),
              "a second header lacks the columns"));
  const std::string packed = to_text(test::gzip_bytes(view_bytes(table.text())));
  const std::string cut = packed.substr(0, packed.size() / 2);
  const auto data = read(table.spec, {{"d/a.csv.gz", cut}, {"d/b.csv", table.text()}});
  CHECK(samples_of(data).size() >= kRows);
  CHECK(tells(data, "the rest of a file is left out: d/a.csv.gz"));
  test::check_fails(read(table.spec, {{"t.csv", ""}}), ErrorKind::Malformed, {"empty"});
}

TEST_CASE("a job cannot test for a row by naming its cells as columns", "[input][privacy]") {
  const auto cause = [](const std::string& rows, const std::string& features) {
    const auto data = read(table_spec(R"(label = "on", classes = 2)", features), {{"t.csv", rows}});
    REQUIRE_FALSE(data);
    return data.error().cause;
  };
  for (const char* features : {R"("7.125", "0.5")", R"("7.126", "0.5")", R"("9.125", "0.5")"})
    CHECK(cause(tables()[0].text(), features) == Cause::ColumnNotInHeader);
  const test::TextDisk days{{"d/a.csv", tables()[0].text()}, {"d/b.csv", tables()[0].header}};
  CHECK(read(table_spec(kClasses, R"("w")"), days).error().cause == Cause::ColumnNotInHeader);
  for (const char* odd : {"", R"({"on": "x", "secret": 1})"})
    CHECK(cause(tables()[5].text(odd + std::string("\n"), 9), R"("secret")") !=
          Cause::ColumnNotInHeader);
}

TEST_CASE("odd values and labels of arrays count as missing", "[input][privacy]") {
  constexpr float infinite = std::numeric_limits<float>::infinity();
  const auto arrays = [&](const char* keys, const std::string& answers, const Bytes& file) {
    const test::Disk disk{
        {"a-features.npy", test::npy_of<float>("<f4", "(3, 1)", {1, infinite, 3})},
        {"a-" + answers + ".npy", file}};
    return load_dataset(spec_of(std::string("format = \"npy\", ") + keys, "model.input = [1]\n"),
                        "a-features.npy", Part::Train, test::files_of(disk));
  };
  for (const float label : {7.0F, -1.0F, 0.5F, infinite}) {
    const auto data =
        arrays("classes = 2", "labels", test::npy_of<float>("<f4", "(3,)", {0, 1, label}));
    CHECK(samples_of(data).size() == 2);
    CHECK(tells(data, "count as missing"));
    CHECK(tells(data, "1 of 3 rows have no label"));
  }
  const Bytes targets = test::npy_of<float>("<f4", "(3,)", {0, 1, infinite});
  CHECK(samples_of(arrays(R"(targets = ["y"])", "targets", targets)).size() == 2);
}

}  // namespace independent_rows_test
}  // namespace signet
