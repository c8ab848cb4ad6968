#include "core/data/storage/column_moments.hpp"

#include <cmath>
#include <cstddef>
#include <span>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("the moments of columns skip missing values, and keep their digits near a centre",
          "[core][data]") {
  constexpr std::size_t rows = 1000, width = 3;
  std::vector<float> values;
  for (std::size_t row = 0; row < rows; ++row)
    values.insert(values.end(), {16'000'000.0F + static_cast<float>(row % 2), NAN,
                                 row % 10 == 5 ? static_cast<float>(row) : NAN});
  ColumnMoments columns({16'000'000, 0, 0});
  columns.add(std::span(values).first(width * 77));
  columns.add(std::span(values).subspan(width * 77));
  CHECK(columns.count(0) == rows);
  CHECK(columns.mean(0) == 16'000'000.5);
  CHECK(columns.variance(0) == 0.25);
  CHECK(columns.count(1) == 0);
  CHECK(columns.count(2) == 100);
  CHECK(columns.low(2) == 5);
  CHECK(columns.high(2) == 995);
  CHECK(columns.mean(2) == 500);
  CHECK(columns.variance(2) == Approx(100 * (100.0 * 100 - 1) / 12));
}

}  // namespace signet
