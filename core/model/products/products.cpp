#include "core/model/products/products.hpp"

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
    if (count == 8 && width == 8) {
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

/// For all others. Copies a few rows at a time, because the values of a column are often
/// contiguous.
void pack_elements(const RightMatrix& from, std::size_t depth, std::size_t width, float* into) {
  constexpr std::size_t kRows = 16;
  for (std::size_t column = 0; column < from.columns; column += width, into += depth * width) {
    const std::size_t count = std::min(width, from.columns - column);
    for (std::size_t first = 0; first < depth; first += kRows) {
      const std::size_t end = std::min(depth, first + kRows);
      for (std::size_t j = 0; j < count; ++j) {
        const float* at = from.data + (column + j) * from.column_step;
        for (std::size_t k = first; k < end; ++k) into[k * width + j] = at[k * from.row_step];
      }
    }
  }
}

}  // namespace

const ProductLevel& product_level() {
  static const ProductLevel& chosen = choose_level();
  return chosen;
}

float* Products::panels(std::size_t depth, std::size_t columns) {
  const std::size_t size = (columns + width() - 1) / width() * width() * depth;
  if (panels_.size() < size) panels_.resize(size);
  return panels_.data();
}

void Products::multiply(const LeftMatrix& left, std::size_t rows, const RightMatrix& right,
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
        pack_elements(part, depth, width(), into);
      }
      ProductTarget to = target;
      to.data += column * target.column_step;
      multiply_panels(slice, rows, part.columns, to);
    }
  }
}

}  // namespace signet
