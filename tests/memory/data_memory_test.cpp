// Memory for reading the data, in the first run and in the next one.
#include <cstdio>
#include <string>

#include "agent/data/board_data.hpp"
#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/memory/most_bytes.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sanitized.hpp"

namespace signet {
namespace data_memory_test {

constexpr double kMebi = 1 << 20;
constexpr std::size_t kRows = 100'000, kFeatures = 8;

std::string table() {
  std::string text = "a,b,c,d,e,f,g,h,y\n";
  for (std::size_t row = 0; row < kRows; ++row) {
    for (std::size_t column = 0; column < kFeatures; ++column)
      text += "0." + std::to_string(100'000 + (row * 37 + column * 7919) % 900'000) + ",";
    text += row % 2 == 0 ? "0\n" : "1\n";
  }
  return text;
}

DataSpec spec_without(std::vector<std::string> ignored) {
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "y";
  spec.ignored_columns = std::move(ignored);
  return spec;
}

TEST_CASE("reading the data for another run needs no more memory than for the first one",
          "[memory]") {
  if (test::kSanitized) SKIP("sanitizers need more memory");
  const test::TemporaryFolder folder;
  double file = 0;
  {
    const std::string text = table();
    file = static_cast<double>(text.size());
    REQUIRE(write_file_atomically(folder / "train.csv", view_bytes(text)));
  }
  const auto read = [&](int runs) {
    return static_cast<double>(test::most_bytes([&](const std::function<void()>& begin) {
      begin();
      BoardData data(folder.path(), "");
      for (int run = 0; run < runs; ++run) {
        const auto loaded = data.load(
            spec_without(run == 0 ? std::vector<std::string>() : std::vector{std::string("h")}));
        SIGNET_CHECK(loaded, "the table can be read");
      }
    }));
  };
  const double stored = 4.0 * kRows * (kFeatures + 1);
  const double first = read(1), second = read(2);
  std::printf("a file of %.1f MiB, %.1f MiB as stored: %.1f MiB at most for a run, %.1f for two\n",
              file / kMebi, stored / kMebi, first / kMebi, second / kMebi);
  CHECK(first <= file + stored + 2 * kMebi);
  CHECK(second <= first + kMebi);
}

}  // namespace data_memory_test
}  // namespace signet
