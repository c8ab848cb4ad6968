#include "core/model/products/kernel.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <string>

#include "core/base/check.hpp"

namespace signet {

extern const ProductLevel kProductsBaseline;
#if defined(SIGNET_PRODUCT_LEVELS)
extern const ProductLevel kProductsAvx2, kProductsAvx512;
#endif

std::span<const ProductLevel> product_levels() {
  static const std::array levels = {
#if defined(SIGNET_PRODUCT_LEVELS)
      kProductsAvx512,
      kProductsAvx2,
#endif
      kProductsBaseline,
  };
  return levels;
}

namespace {

/// Limit of the panels in floats: 256 KiB fit into the second-level cache of small boards.
constexpr std::size_t kPanelsMax = std::size_t{1} << 16;
constexpr std::size_t kDepthMax = 1024;
/// Sizes of a block of a sparse product. Its part of the right factor, 25 KiB, stays in the
/// first-level cache.
constexpr std::size_t kSparseRows = 256, kSparseDepth = 80, kSparseColumns = 80;

const ProductLevel& choose_level() {
  const char* forced = std::getenv("SIGNET_KERNELS");
  const std::string name = forced != nullptr ? forced : "";
  for (const ProductLevel& level : product_levels())
    if (level.name == name && level.available()) return level;
  for (const ProductLevel& level : product_levels())
    if (level.available()) return level;
  return product_levels().back();
}

template <std::size_t Count>
void pack_panel(const float* row, std::size_t row_step, std::size_t depth, float* into) {
  for (std::size_t k = 0; k < depth; ++k, row += row_step, into += Count)
    std::memcpy(into, row, Count * sizeof(float));
}

/// For rows with contiguous values.
void pack_rows(const RightMatrix& from, std::size_t depth, std::size_t width, float* into) {
  for (std::size_t column = 0; column < from.columns; column += width, into += depth * width) {
    const std::size_t count = std::min(width, from.columns - column);
    const float* row = from.data + column;
    // With a known count, the compiler needs no call of memcpy.
    if (count == 4 && width == 4) {
      pack_panel<4>(row, from.row_step, depth, into);
    } else if (count == 8 && width == 8) {
      pack_panel<8>(row, from.row_step, depth, into);
    } else if (count == 16 && width == 16) {
      pack_panel<16>(row, from.row_step, depth, into);
    } else if (count == 32 && width == 32) {
      pack_panel<32>(row, from.row_step, depth, into);
    } else {
      for (std::size_t k = 0; k < depth; ++k, row += from.row_step)
        std::copy_n(row, count, into + k * width);
    }
  }
}

/// Transposes 4 x 4 values in registers.
void transpose_block(const float* from, std::size_t from_step, float* to, std::size_t to_step) {
  using Four = float __attribute__((vector_size(16)));
  const auto row = [&](std::size_t i) {
    Four values;
    std::memcpy(&values, from + i * from_step, sizeof values);
    return values;
  };
  const auto put = [&](std::size_t i, Four values) {
    std::memcpy(to + i * to_step, &values, sizeof values);
  };
  const auto low = [](Four a, Four b) { return __builtin_shufflevector(a, b, 0, 4, 1, 5); };
  const auto high = [](Four a, Four b) { return __builtin_shufflevector(a, b, 2, 6, 3, 7); };
  const Four a = low(row(0), row(2)), b = low(row(1), row(3));
  const Four c = high(row(0), row(2)), d = high(row(1), row(3));
  put(0, low(a, b));
  put(1, high(a, b));
  put(2, low(c, d));
  put(3, high(c, d));
}

/// For columns with contiguous values. Writes a few rows at a time, which stay in the cache.
void pack_columns(const RightMatrix& from, std::size_t depth, std::size_t width, float* into) {
  SIGNET_CHECK(from.row_step == 1, "rows or columns of a factor are contiguous");
  constexpr std::size_t kRows = 128;
  for (std::size_t column = 0; column < from.columns; column += width, into += depth * width)
    for (std::size_t k = 0; k < depth; k += kRows)
      transpose(from.data + column * from.column_step + k, from.column_step,
                std::min(width, from.columns - column), std::min(kRows, depth - k),
                into + k * width, width);
}

}  // namespace

void transpose(const float* from, std::size_t from_step, std::size_t rows, std::size_t columns,
               float* to, std::size_t to_step) {
  const std::size_t block_rows = rows - rows % 4, block_columns = columns - columns % 4;
  for (std::size_t i = 0; i < block_rows; i += 4)
    for (std::size_t j = 0; j < block_columns; j += 4)
      transpose_block(from + i * from_step + j, from_step, to + j * to_step + i, to_step);
  for (std::size_t i = 0; i < rows; ++i)
    for (std::size_t j = i < block_rows ? block_columns : 0; j < columns; ++j)
      to[j * to_step + i] = from[i * from_step + j];
}

const ProductLevel& product_level() {
  static const ProductLevel& chosen = choose_level();
  return chosen;
}

float* ProductKernel::panels(std::size_t depth, std::size_t columns) {
  const std::size_t size = (columns + width() - 1) / width() * width() * depth;
  constexpr std::size_t kLine = 64 / sizeof(float);
  if (memory_.size() < size + kLine) memory_.resize(size + kLine);
  first_panel_ = kLine - reinterpret_cast<std::uintptr_t>(memory_.data()) / sizeof(float) % kLine;
  return memory_.data() + first_panel_;
}

void ProductKernel::multiply(const LeftMatrix& left, std::size_t rows, const RightMatrix& right,
                             ProductTarget target) {
  const std::size_t depth_max = left.runs == 1 ? kDepthMax : left.depth();
  for (std::size_t k = 0; k < left.depth(); k += depth_max, target.adds = true) {
    LeftMatrix slice = left;
    if (left.runs == 1) {
      slice.data += k * left.step;
      slice.run_length = std::min(depth_max, left.run_length - k);
    }
    const std::size_t depth = slice.depth();
    const std::size_t columns_max =
        std::max<std::size_t>(1, kPanelsMax / depth / width()) * width();
    for (std::size_t column = 0; column < right.columns; column += columns_max) {
      RightMatrix part = right;
      part.data += k * right.row_step + column * right.column_step;
      part.columns = std::min(columns_max, right.columns - column);
      float* into = panels(depth, part.columns);
      if (right.column_step == 1) {
        pack_rows(part, depth, width(), into);
      } else {
        pack_columns(part, depth, width(), into);
      }
      ProductTarget to = target;
      to.data += column * target.column_step;
      multiply_panels(slice, rows, part.columns, to);
    }
  }
}

void ProductKernel::multiply_sparse(const LeftMatrix& left, std::size_t rows,
                                    const RightMatrix& right, const ProductTarget& target) {
  const std::size_t slices = (left.depth() + kSparseDepth - 1) / kSparseDepth;
  const std::size_t depth = (left.depth() + slices - 1) / slices;
  for (std::size_t row = 0; row < rows; row += kSparseRows)
    for (std::size_t k = 0; k < left.depth(); k += depth) {
      LeftMatrix block = left;
      block.data += row * left.row_step + k * left.step;
      block.run_length = std::min(depth, left.depth() - k);
      multiply_sparse_block(
          block, std::min(kSparseRows, rows - row),
          {right.data + k * right.row_step, right.row_step, 1, right.columns},
          {target.data + row * target.row_step, target.row_step, 1, target.adds || k > 0});
    }
}

void ProductKernel::multiply_sparse_block(const LeftMatrix& left, std::size_t rows,
                                          const RightMatrix& right, const ProductTarget& target) {
  const std::size_t depth = left.depth();
  terms_.resize(std::max(terms_.size(), rows * depth));
  std::array<std::size_t, kSparseRows + 1> first{};  // term of each row
  for (std::size_t row = 0, count = 0; row < rows; first[++row] = count)
    for (std::size_t k = 0; k < depth; ++k) {
      const float value = left.data[row * left.row_step + k * left.step];
      terms_[count] = {static_cast<std::uint32_t>(k * kSparseColumns), value};
      count += value != 0 ? 1 : 0;
    }
  float* const panel = panels(depth, kSparseColumns);
  for (std::size_t column = 0; column < right.columns; column += kSparseColumns) {
    const std::size_t columns = std::min(kSparseColumns, right.columns - column);
    pack_rows({right.data + column, right.row_step, 1, columns}, depth, kSparseColumns, panel);
    for (std::size_t row = 0; row < rows; ++row)
      level_->sum_terms(terms_.data() + first[row], first[row + 1] - first[row], panel, columns,
                        target.data + row * target.row_step + column, target.adds);
  }
}

}  // namespace signet
