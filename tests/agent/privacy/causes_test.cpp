// Tests what a board says about its data, using errors of the real readers.
#include <string>
#include <vector>

#include "agent/data/board_data.hpp"
#include "agent/session/disclosure.hpp"
#include "core/base/cause.hpp"
#include "core/input/sizes.hpp"
#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace causes_test {

struct Case {
  DataSpec spec;
  std::string file, content;
  Cause cause;
  std::string sent;
};

DataSpec table_spec() {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "label";
  spec.feature_columns = {"a"};
  return spec;
}

DataSpec spec_of(const char* format, std::vector<std::size_t> input = {}) {
  DataSpec spec;
  spec.format = format;
  spec.input = std::move(input);
  return spec;
}

std::vector<Case> cases() {
  using namespace std::string_literals;
  const DataSpec table = table_spec();
  DataSpec named = table, windows = table, readings = table;
  named.class_names = {"off", "on"};
  windows.series.rows = windows.series.step = 4;
  readings.table.interval_ms = 1000;
  readings.series.time_columns = {"at"};
  const std::string start = "a,label\n1,0\n", unknown = "a label is none of the job's classes";
  const std::string no_column = "line 1: a column that the job needs is not in the header";
  const std::string images = "\0\0\x08\x03\0\0\0\1\0\0\0\1\0\0\0\2"s;
  const std::string gzip = "\x1f\x8b\x08\0\0\0\0\0\0\3"s, png = "\x89PNG\r\n\x1a\n";
  const DataSpec photos = spec_of("images", {1, 8, 8});
  return {
      {table, "t.csv", start + "x,1\n", Cause::NotANumber,
       "line 3, column 1: a value is not a number"},
      {table, "t.csv", start + "1e39,1\n", Cause::NotFinite,
       "line 3, column 1: a value is not finite"},
      {table, "t.csv", start + "2,7\n", Cause::UnknownClass, "line 3, column 2: " + unknown},
      {table, "t.csv", start + "2,on\n", Cause::UnnamedClass, "line 3, column 2: " + unknown},
      {named, "t.csv", "a,label\n1,on\n2,up\n", Cause::UnknownClass,
       "line 3, column 2: " + unknown},
      {table, "t.csv", start + "2\n", Cause::None, "line 3: a data file is malformed"},
      {table, "t.csv", "b,label\n1,0\n", Cause::ColumnNotInHeader, no_column},
      {readings, "t.csv", start, Cause::ColumnNotInHeader, no_column},
      {named, "t.csv", "a,label\n1,on\n2,T\xFCr\n", Cause::InvalidText,
       "line 3, column 2: a name or label has another encoding than data.encoding"},
      {table, "t.csv", "", Cause::EmptyTable, "the header is missing"},
      {table, "t.csv", "1,0\n2,1\n", Cause::NoHeader, "line 1: the header is missing"},
      {table, "t.csv", "a,label\n", Cause::NoSamples, "there are no samples"},
      {windows, "t.csv", start, Cause::NoSamples, "there are no samples"},
      {table, "t.csv.gz", gzip, Cause::Truncated, "a file is truncated"},
      {table, "t.csv.gz", gzip + "\xff\xff", Cause::Damaged, "a file is damaged"},
      {spec_of("idx"), "t-images", images + "a", Cause::Truncated, "a file is truncated"},
      {spec_of("idx", {3}), "t-images", images + "ab", Cause::WrongInputShape,
       "the samples do not fit model.input"},
      {spec_of("npy"), "t.npy", "\x93NUMPY", Cause::Truncated, "a file is truncated"},
      {photos, "t.png", png, Cause::Truncated, "a file is truncated"},
      {photos, "t.jpg", "\xff\xd8\xff\xd9", Cause::Damaged, "a file is damaged"},
      {spec_of("audio"), "t.wav", "", Cause::Damaged, "a file is damaged"},
  };
}

Error error_of(const DataSpec& spec, const std::string& path, const std::string& content) {
  const auto data = load_dataset(spec, path, Part::Train, test::text_files({{path, content}}));
  REQUIRE_FALSE(data);
  return data.error();
}

std::string with_log(const std::string& phrase) {
  return phrase + "; see the board's log";
}

TEST_CASE("a reader gives the cause and place that a board reports, in a folder of any name",
          "[privacy]") {
  for (const Case& one : cases())
    for (const std::string folder : {"d/", "damaged/", "not in the header/", "d:9: column 9/"}) {
      CAPTURE(folder, one.file, one.content);
      const Error error = error_of(one.spec, folder + one.file, one.content);
      INFO(error.message);
      CHECK(error.cause == one.cause);
      CHECK(error.place.file == folder + one.file);
      // A column that the job names is no secret of the board.
      CHECK(public_data_error(error).text ==
            (error.column.empty() ? with_log(one.sent) : one.sent + ": '" + error.column + "'"));
      CHECK(
          (error.column.empty() || error.message.contains("column '" + error.column + "' is not")));
      CHECK(is_independent_of_samples(error) == (one.cause == Cause::ColumnNotInHeader));
    }
}

TEST_CASE("the text of a cell does not change what a board reports", "[privacy]") {
  DataSpec spec = table_spec();
  spec.class_names = {"off", "on"};
  for (const std::string cell :
       {"x", "not in the header", "is not a number", "a label of its own"}) {
    CAPTURE(cell);
    const Error feature = error_of(spec, "t.csv", "a,label\n1,on\n" + cell + ",on\n");
    CHECK(public_data_error(feature).text == with_log("line 3, column 1: a value is not a number"));
    CHECK_FALSE(is_independent_of_samples(feature));
    const Error label = error_of(spec, "t.csv", "a,label\n1,on\n2," + cell + "\n");
    CHECK(public_data_error(label).text ==
          with_log("line 3, column 2: a label is none of the job's classes"));
    CHECK_FALSE(is_independent_of_samples(label));
  }
}

TEST_CASE("a board reports a missing file or path, also with a privacy limit", "[privacy]") {
  const auto no_file = BoardData("/no/such/damaged.csv", "").load(table_spec());
  CHECK(public_data_error(no_file.error()).text == with_log("a data file is missing"));
  CHECK(is_independent_of_samples(no_file.error()));
  const auto no_path = BoardData("", "").measure(table_spec());
  CHECK(public_data_error(no_path.error()).text == with_log("data.path is not set"));
  CHECK(is_independent_of_samples(no_path.error()));
}

TEST_CASE("a board reports free text without its words", "[privacy]") {
  std::string rows = "a,label,who\n";
  for (int row = 0; row < 200; ++row) rows += "1,0,name" + std::to_string(row) + "\n";
  const auto sent = [&](const DataSpec& spec) {
    return public_data_error(
               measure_data(spec, "t.csv", test::text_files({{"t.csv", rows}})).error())
        .text;
  };
  DataSpec labels = table_spec(), words = table_spec();
  labels.label_column = "who";
  labels.gathers_classes = true;
  CHECK(sent(labels) == with_log("nearly every sample has a different label"));
  words.table.categories = {{"who"}};
  CHECK(sent(words) == with_log("a column has a different word in nearly every sample"));
}

}  // namespace causes_test
}  // namespace signet
