#include "core/input/sizes.hpp"

#include <string>
#include <vector>

#include "tests/core/input/memory_files.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace input_sizes_test {

using Sizes = std::vector<std::size_t>;

DataSpec open_table() {
  DataSpec spec;
  spec.format = "csv";
  spec.label_column = "state";
  spec.classes = kClassesMax;
  spec.gathers_classes = true;
  return spec;
}

Result<DataSizes> measured(const DataSpec& spec, const std::string& table) {
  return measure_data(spec, "log.csv", test::text_files({{"log.csv", table}}));
}

TEST_CASE("measure_data finds the shape and the classes that loading finds", "[core][input]") {
  const std::string table = "heat,state,noise\n1,on,2\n3,off,4\n5,on,6\n7,,8\n";
  DataSpec spec = open_table();
  for (const std::size_t rows : {0U, 2U}) {
    spec.series.rows = rows;
    const auto sizes = measured(spec, table);
    const auto data = test::parse_csv(spec, view_bytes(table), "log.csv");
    REQUIRE((sizes && data));
    CHECK(sizes->shape == (rows == 0 ? Sizes{2} : Sizes{2, 1, 2}));
    CHECK(sizes->shape == data->sample_shape());
    CHECK(sizes->classes == std::vector<std::string>{"off", "on"});
    CHECK(sizes->labels == 0);
  }
}

TEST_CASE("measure_data tells the largest label only if the job leaves the classes open",
          "[core][input]") {
  DataSpec spec = open_table();
  spec.gathers_classes = false;
  CHECK(measured(spec, "x,state\n1,0\n2,6\n")->labels == 7);
  spec.classes = 10;
  CHECK(measured(spec, "x,state\n1,0\n2,6\n")->labels == 0);
}

TEST_CASE("measure_data keeps labels that are free text on the board", "[core][input]") {
  std::string table = "x,state\n";
  for (int row = 0; row < 30; ++row) table += "1,note " + std::to_string(row) + "\n";
  const auto sizes = measured(open_table(), table);
  REQUIRE_FALSE(sizes);
  CHECK(sizes.error().message.find("a different label (30 different ones in 30 samples)") !=
        std::string::npos);
}

TEST_CASE("measure_data fails if no row is readable", "[core][input]") {
  const auto sizes = measured(open_table(), "x,state\n");
  REQUIRE_FALSE(sizes);
  CHECK(sizes.error().message.starts_with("log.csv"));
}

}  // namespace input_sizes_test
}  // namespace signet
