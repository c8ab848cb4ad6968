// With whole numbers every order of a sum gives the same float, so that results are exact.
#include "core/model/products/products.hpp"

#include <vector>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace products_test {

std::vector<float> whole_numbers(std::size_t count, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> values(count);
  for (float& value : values) value = static_cast<float>(rng.below(15)) - 7;
  return values;
}

struct Sizes {
  std::size_t rows, depth, columns;
};

/// Which factors lie column by column, and the target too.
struct Layout {
  bool left, right, target;
};

void check_product(const ProductLevel& level, const Sizes& n, const Layout& turned, bool adds) {
  INFO(level.name << ": " << n.rows << " x " << n.depth << " x " << n.columns << ", turned "
                  << turned.left << turned.right << turned.target << ", adds " << adds);
  const std::vector<float> a = whole_numbers(n.rows * n.depth, 1);
  const std::vector<float> b = whole_numbers(n.depth * n.columns, 2);
  std::vector<float> c = whole_numbers(n.rows * n.columns, 3), wanted = c;
  const auto place = [&](std::size_t i, std::size_t j) {
    return turned.target ? j * n.rows + i : i * n.columns + j;
  };
  for (std::size_t i = 0; i < n.rows; ++i)
    for (std::size_t j = 0; j < n.columns; ++j) {
      float sum = adds ? wanted[place(i, j)] : 0;
      for (std::size_t k = 0; k < n.depth; ++k)
        sum += a[turned.left ? k * n.rows + i : i * n.depth + k] *
               b[turned.right ? j * n.depth + k : k * n.columns + j];
      wanted[place(i, j)] = sum;
    }
  Products products(level);
  const LeftMatrix left{a.data(), turned.left ? 1 : n.depth, nullptr, n.depth,
                        turned.left ? n.rows : 1};
  const RightMatrix right{b.data(), turned.right ? 1 : n.columns, turned.right ? n.depth : 1,
                          n.columns};
  products.multiply(left, n.rows, right,
                    {c.data(), turned.target ? 1 : n.columns, turned.target ? n.rows : 1, adds});
  CHECK(c == wanted);
}

TEST_CASE("a product is its definition at every level, for all sizes and layouts",
          "[core][model]") {
  for (const ProductLevel& level : product_levels()) {
    if (!level.available()) continue;
    for (const Sizes& sizes : {Sizes{1, 1, 1},
                               {1, 9, 33},
                               {5, 3, 16},
                               {6, 16, 17},
                               {7, 1, 64},
                               {13, 37, 29},
                               {24, 50, 100},
                               {3, 2500, 40},
                               {9, 1025, 70}})
      for (int layout = 0; layout < 8; ++layout)
        check_product(level, sizes, {(layout & 1) != 0, (layout & 2) != 0, (layout & 4) != 0},
                      layout % 3 != 0);
  }
}

TEST_CASE("sparse rows are added at every level as their definition says", "[core][model]") {
  const std::vector<float> from = whole_numbers(2000, 5);
  for (const ProductLevel& level : product_levels()) {
    if (!level.available()) continue;
    for (const std::size_t length : {1U, 5U, 16U, 32U, 160U, 333U})
      for (const std::size_t count : {0U, 1U, 7U}) {
        INFO(level.name << ": " << count << " rows of " << length);
        std::vector<SparseTerm> terms(count);
        for (std::size_t i = 0; i < count; ++i)
          terms[i] = {static_cast<std::uint32_t>(211 * i), static_cast<float>(i) - 3};
        // What lies behind the target stays.
        std::vector<float> target = whole_numbers(length + 40, 6), wanted = target;
        for (const SparseTerm& term : terms)
          for (std::size_t i = 0; i < length; ++i) wanted[i] += term.factor * from[term.offset + i];
        level.add_terms(terms.data(), count, from.data(), length, target.data());
        CHECK(target == wanted);
      }
  }
}

TEST_CASE("the last level of products runs everywhere", "[core][model]") {
  CHECK(product_levels().back().available());
  CHECK(product_level().available());
}

}  // namespace products_test
}  // namespace signet
