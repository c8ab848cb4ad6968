// Columns of words as inputs.
#include <cmath>

#include "tests/core/data/data_files.hpp"
#include "tests/core/input/memory_files.hpp"

namespace signet::test {
namespace categories_test {

using Floats = std::vector<float>;
using Texts = std::vector<std::string>;

DataSpec with_words(const Texts& words) {
  DataSpec spec;
  spec.format = "csv";
  spec.table.categories = {{"wind", words}};
  return spec;
}

Dataset read(const DataSpec& spec, const std::string& text) {
  auto data = parse_csv(spec, view_bytes(text), "t.csv");
  if (!data) FAIL(data.error().message);
  return *std::move(data);
}

TEST_CASE("a category has an input for each word, in any spelling", "[input][categories]") {
  const Dataset data = read(with_words({"Süd", "N", "3"}), "Wind,x\nn,1\nSu\u0308d,2\n3.0,3\n");
  CHECK(data.notes().columns == Texts{"x", "wind=Süd", "wind=N", "wind=3"});
  CHECK(raw_features(data) == Floats{1, 0, 1, 0, 2, 1, 0, 0, 3, 0, 0, 1});
  CHECK(data.notes().remarks.empty());
  CHECK(raw_features(read(with_words({"NA", "EU"}), "wind\nEU\nNA\n")) == Floats{0, 1, 1, 0});
}

TEST_CASE("unknown words are counted, and are missing like empty cells", "[input][categories]") {
  DataSpec spec = with_words({"N", "S"});
  spec.missing_codes = {"0", "1"};
  const Dataset data = read(spec, "wind,x\nW,2\n,3\nE,4\nS,1\n0,5\n");
  CHECK(same_values(raw_features(data),
                    {2, NAN, NAN, 3, NAN, NAN, 4, NAN, NAN, NAN, 0, 1, 5, NAN, NAN}));
  REQUIRE(data.notes().remarks.size() == 1);
  CHECK(data.notes().remarks[0].starts_with(
      "2 of 5 rows have a word in column 'wind' that data.categories does not list, such as 'W'; "
      "unlisted words count as missing"));
}

TEST_CASE("a single listed word is told from all others", "[input][categories]") {
  const Dataset data = read(with_words({"N"}), "wind,x\nN,1\nS,2\n,3\n");
  CHECK(same_values(raw_features(data), {1, 1, 2, 0, 3, NAN}));
  CHECK(data.notes().remarks.at(0).ends_with("the model gets 0 for this column"));
}

TEST_CASE("a category may be listed as a feature, and be the group", "[input][categories]") {
  DataSpec spec = with_words({"N", "S"});
  spec.feature_columns = {"wind", "x"};
  spec.series.group_column = "wind";
  spec.series.rows = 2;
  CHECK(raw_features(read(spec, "y,x,wind\n9,1,N\n9,2,S\n9,3,N\n")) == Floats{1, 3, 1, 1, 0, 0});
}

TEST_CASE("words that are to be gathered are collected and give no inputs", "[input][categories]") {
  const auto data = load_dataset(
      with_words({}), "d", Part::Train,
      text_files({{"d/a.csv", "x,wind\n1,S\n2,NA\n"}, {"d/b.csv", "wind,x\nN,3\nS,4\n"}}));
  REQUIRE(data);
  CHECK(raw_features(*data) == Floats{1, 2, 3, 4});
  CHECK(data->notes().words == std::map<std::string, Texts>{{"wind", {"N", "S"}}});
}

TEST_CASE("too many words are refused when they are gathered, and counted when they are unknown",
          "[input][categories]") {
  std::string text = "x,wind\n";
  for (int i = 0; i < 10'000; ++i) text += "1,w" + std::to_string(i) + "\n";
  check_fails(parse_csv(with_words({}), view_bytes(text), "t.csv"), ErrorKind::Mismatch,
              {"t.csv:258: column 'wind' has more than 256 different words", "data.ignore"});
  CHECK(read(with_words({"w7"}), text).notes().remarks.at(0).starts_with("9999 of 10000 rows"));
  text = "x,wind\n1," + std::string(129, 'w') + "\n";
  check_fails(parse_csv(with_words({}), view_bytes(text), "t.csv"), ErrorKind::Mismatch,
              {"a word of more than 128 bytes"});
}

TEST_CASE("errors about words name data.categories", "[input][categories]") {
  const auto fails = [](const DataSpec& spec, const std::string& text) {
    return parse_csv(spec, view_bytes(text), "t.csv");
  };
  check_fails(fails({}, "x,wind\n1,N\n"), ErrorKind::Malformed, {"data.categories"});
  check_fails(fails(with_words({"N"}), "x,y\n1,2\n"), ErrorKind::Mismatch,
              {"the category column 'wind' is not in the header"});
  check_fails(fails(with_words({}), "wind\nN\n"), ErrorKind::Mismatch, {"its possible words"});
}

}  // namespace categories_test
}  // namespace signet::test
