#include <algorithm>
#include <cmath>

#include "core/base/random.hpp"
#include "core/data/storage/column_ends.hpp"
#include "core/data/storage/packed_numbers.hpp"
#include "core/data/storage/row_collector.hpp"
#include "tests/core/data/memory_file.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

TEST_CASE("packed numbers of any width and slope come back unchanged", "[core][data]") {
  for (const std::uint64_t slope : {0ULL, 7ULL, ~999ULL, 1ULL << 61U}) {
    std::vector<std::int64_t> plain;
    PackedNumbers packed;
    for (std::uint64_t i = 0; i < 66'500; ++i) {
      const std::uint64_t noise = i < 65'536 ? mix(i, 1) >> (i / 1024) : 0;
      packed.push_back(plain.emplace_back(static_cast<std::int64_t>(slope * i + noise)));
    }
    CHECK((packed.unpack<std::int64_t>() == plain));
  }
}

TEST_CASE("collected rows are the same in memory and in a file", "[core][data]") {
  for (const std::uint64_t memory : {100U, 1'500'000U, 9'000'000U}) {
    const auto file = std::make_shared<MemoryFile>();
    RowCollector<float> rows(3, storage_in(file, memory));
    std::vector<float> plain(600'000), read;
    for (std::size_t i = 0; i < plain.size(); ++i) plain[i] = static_cast<float>(i);
    for (std::size_t at = 0; at < plain.size(); at += 3000)
      REQUIRE(rows.add(std::span(plain).subspan(at, 3000)));
    const auto negate = [](std::span<float> values) {
      for (float& value : values) value = -value;
      return true;
    };
    REQUIRE((rows.pass(negate) && negate(plain)));
    CHECK(file->bytes.empty() == (memory > 4 * plain.size()));
    CHECK((*RowCollector(rows).take_all() == plain));
    for (RowCollector<float>::Cursor cursor(rows, true); read.size() < plain.size();) {
      const auto row = *cursor.next();
      read.insert(read.end(), row.begin(), row.end());
    }
    CHECK((read == plain));
  }
}

TEST_CASE("the ends and the median of a column are those of its sorted values", "[core][data]") {
  for (const std::size_t count : {9U, 1000U, 70'000U, 70'001U})
    for (const float centre : {-3.0F, 0.0F, 1e4F}) {
      std::vector<float> values{1, NAN}, sorted;
      for (std::size_t i = 0; i < count; ++i)
        values.insert(
            values.end(),
            {1, sorted.emplace_back(centre + static_cast<float>(mix(i, 2) % 99'999) / 5e4F - 1)});
      std::ranges::sort(sorted);
      const auto pass = [&](const auto& visit) {
        visit(values);
        return Status();
      };
      CHECK(*find_ends_and_median(pass, {1, 2, count}, 2) ==
            std::vector{sorted[0], sorted[1], sorted[count / 2], sorted[count - 2], sorted.back()});
    }
}

}  // namespace signet::test
