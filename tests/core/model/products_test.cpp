// With whole numbers every order of a sum gives the same float, so that results are exact.
#include "core/model/products/products.hpp"

#include <algorithm>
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

/// The memory of a product. Bits 0 and 1 of `layout` store a and b column by column, and bit 2 adds
/// to c. Each row or column is followed by a gap, as in a block of a larger matrix.
struct Operands {
  static constexpr std::size_t kGap = 3;
  Sizes n;
  unsigned layout;
  std::vector<float> a = whole_numbers((n.rows + kGap) * (n.depth + kGap), 1);
  std::vector<float> b = whole_numbers((n.depth + kGap) * (n.columns + kGap), 2);
  std::vector<float> c = whole_numbers(n.rows * (n.columns + kGap), 3);

  Product product(std::size_t offset = 0) {
    const auto factor = [](const float* data, std::size_t rows, std::size_t columns, bool turned) {
      return Strided<const float>{data, rows, columns, turned ? 1 : columns + kGap,
                                  turned ? rows + kGap : 1};
    };
    return {factor(&a[offset], n.rows, n.depth, (layout & 1U) != 0),
            factor(&b[offset], n.depth, n.columns, (layout & 2U) != 0),
            {&c[offset], n.rows, n.columns, n.columns + kGap},
            (layout & 4U) != 0};
  }
};

/// Calls check(operands) for all layouts of sizes around tiles and blocks, and of random ones.
template <typename Check>
void for_each_product(Check check) {
  std::vector<Sizes> all{{1, 1, 1},     {1, 9, 33},   {1, 70, 1},   {45, 70, 1},   {2, 5, 12},
                         {5, 3, 16},    {6, 16, 17},  {7, 1, 64},   {24, 50, 100}, {3, 2500, 40},
                         {9, 1025, 70}, {265, 81, 9}, {5, 20, 529}, {33, 50, 515}};
  Rng rng(7);
  const auto size = [&] { return static_cast<std::size_t>(1 + rng.below(40)); };
  for (int i = 0; i < 20; ++i) all.push_back({size(), size(), size()});
  for (const Sizes& n : all)
    for (unsigned layout = 0; layout < 8; ++layout) {
      INFO(n.rows << " x " << n.depth << " x " << n.columns << ", layout " << layout);
      check(Operands{n, layout});
    }
}

std::vector<float> result_of(Operands operands, ProductMethod method,
                             const ProductLevel& level = product_level()) {
  Products(level).compute(operands.product(), method);
  return operands.c;
}

TEST_CASE("a product by Eigen is its definition, for all sizes and layouts", "[core][model]") {
  for_each_product([](Operands operands) {
    const auto found = result_of(operands, ProductMethod::Library);
    const auto [a, b, c, adds] = operands.product();
    for (std::size_t i = 0; i < c.rows; ++i)
      for (std::size_t j = 0; j < c.columns; ++j) {
        float& sum = c.data[i * c.row_step + j];
        if (!adds) sum = 0;
        for (std::size_t k = 0; k < b.rows; ++k)
          sum += a.data[i * a.row_step + k * a.column_step] *
                 b.data[k * b.row_step + j * b.column_step];
      }
    CHECK((found == operands.c));
  });
}

TEST_CASE("the kernels of every level give the products of Eigen", "[core][model]") {
  for_each_product([](Operands operands) {
    const auto wanted = result_of(operands, ProductMethod::Library);
    for (const ProductLevel& level : product_levels()) {
      if (!level.available()) continue;
      INFO(level.name);
      CHECK((result_of(operands, ProductMethod::Kernel, level) == wanted));
      if (operands.product().b.column_step == 1)
        CHECK((result_of(operands, ProductMethod::SparseKernel, level) == wanted));
    }
  });
}

TEST_CASE("a product has the same bits at any address", "[core][model]") {
  // This level has the instructions of Eigen, which is therefore used.
  Products products(product_levels().back());
  for_each_product([&](Operands operands) {
    for (float& value : operands.a) value = std::max(value / 7, 0.0F);  // so that sums are rounded
    const auto result_at = [&](std::size_t offset) {
      Operands moved = operands;
      for (auto* values : {&moved.a, &moved.b, &moved.c})
        values->insert(values->begin(), offset, 0.0F);
      products.compute(moved.product(offset));
      return std::vector<float>(moved.c.data() + offset, moved.c.data() + moved.c.size());
    };
    const auto first = result_at(0);
    for (const std::size_t offset : {1U, 2U, 4U, 7U}) CHECK((result_at(offset) == first));
  });
}

TEST_CASE("sparse rows are added or written at every level as their definition says",
          "[core][model]") {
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
        for (const bool adds : {true, false}) {
          if (!adds) std::fill_n(wanted.begin(), length, 0.0F);
          for (const SparseTerm& term : terms)
            for (std::size_t i = 0; i < length; ++i)
              wanted[i] += term.factor * from[term.offset + i];
          level.sum_terms(terms.data(), count, from.data(), length, target.data(), adds);
          CHECK(target == wanted);
        }
      }
  }
}

TEST_CASE("the last level of products runs everywhere", "[core][model]") {
  CHECK(product_levels().back().available());
  CHECK(product_level().available());
}

}  // namespace products_test
}  // namespace signet
