// Loads a table as an agent does, and prints the processor time as JSON: bench_table FILE
// MEMORY_BYTES
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <string>

#include <fmt/core.h>

#include "agent/data/board_data.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

int load_table(const std::string& path, std::uint64_t memory) {
  static_cast<void>(set_log_level("error"));
  DataSpec spec;
  spec.format = "csv";
  spec.classes = 2;
  spec.label_column = "label";
  BoardData board(path, "", {}, memory);
  const std::clock_t start = std::clock();
  const auto data = board.load(spec);
  const auto seconds = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  if (!data) {
    fmt::print(stderr, "{}\n", data.error().message);
    return 1;
  }
  const auto used = resident_memory();
  fmt::print("{{\"seconds\": {}, \"samples\": {}, \"peak_bytes\": {}}}\n", seconds, (*data)->size(),
             used ? used->peak : 0);
  return 0;
}

}  // namespace signet

int main(int count, char** arguments) {
  if (count != 3) return 2;
  return signet::load_table(arguments[1], std::strtoull(arguments[2], nullptr, 10));
}
