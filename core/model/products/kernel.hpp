#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace signet {

/// Left factor of a matrix product, which is read in place. Element (row, k), with k = run *
/// run_length + i, is data[offset of the row + run * run_step + i * step]. This also describes the
/// patches of an image.
struct LeftMatrix {
  const float* data = nullptr;
  std::size_t row_step = 0;                    ///< the offset of row r is r * row_step, or
  const std::uint32_t* row_offsets = nullptr;  ///< row_offsets[r], if given
  std::size_t run_length = 0, step = 1;
  std::size_t runs = 1, run_step = 0;

  std::size_t depth() const { return runs * run_length; }
};

/// Right factor: element (k, column) is data[k * row_step + column * column_step].
struct RightMatrix {
  const float* data = nullptr;
  std::size_t row_step = 0, column_step = 1, columns = 0;
};

/// Result of a product, which is added or written.
struct ProductTarget {
  float* data = nullptr;
  std::size_t row_step = 0, column_step = 1;
  bool adds = true;
};

/// A value that is not 0, and the offset of the row that it is multiplied by.
struct SparseTerm {
  std::uint32_t offset = 0;
  float factor = 0;
};

/// The inner loops of matrix products for one instruction set. Each file kernel_*.cpp compiles
/// kernel.inc with its own options. That file calls no inline functions of other headers, because
/// the linker keeps only one copy of each, which could need instructions that the processor lacks.
struct ProductLevel {
  std::string_view name;
  bool (*available)();
  std::size_t lanes;  ///< floats in a vector
  /// Columns of the right factor that lie side by side: column j of panel p is column p * width +
  /// j, and row k of a panel begins at k * width.
  std::size_t width;
  void (*multiply)(const LeftMatrix& left, std::size_t rows, const float* panels,
                   std::size_t columns, const ProductTarget& target);
  /// target[i] += or = sum of factor * from[offset + i] over `count` terms in order, for i <
  /// length. May read kReadsBeyond more values of each row.
  void (*sum_terms)(const SparseTerm* terms, std::size_t count, const float* from,
                    std::size_t length, float* target, bool adds);
};
inline constexpr std::size_t kReadsBeyond = 15;

/// Fastest first; the last one runs on every processor.
std::span<const ProductLevel> product_levels();
/// The first one that this processor supports, or the one that SIGNET_KERNELS names.
const ProductLevel& product_level();

/// to[j * to_step + i] = from[i * from_step + j], for i < rows and j < columns.
void transpose(const float* from, std::size_t from_step, std::size_t rows, std::size_t columns,
               float* to, std::size_t to_step);

/// Our own matrix product, with memory for the panels of the right factor. Unlike Eigen, it copies
/// only one factor, and can read the other from the patches of an image. Products (products.hpp)
/// chooses between the two.
///
/// The order of each sum depends only on the sizes, so that equal calls give equal bits.
class ProductKernel {
 public:
  explicit ProductKernel(const ProductLevel& level = product_level()) : level_(&level) {}

  const ProductLevel& level() const { return *level_; }
  std::size_t width() const { return level_->width; }
  /// Memory for a right factor, for multiply_panels().
  float* panels(std::size_t depth, std::size_t columns);

  /// target += or = left * right, for `rows` rows.
  void multiply(const LeftMatrix& left, std::size_t rows, const RightMatrix& right,
                ProductTarget target);
  /// The same with the right factor that panels() contains.
  void multiply_panels(const LeftMatrix& left, std::size_t rows, std::size_t columns,
                       const ProductTarget& target) const {
    level_->multiply(left, rows, memory_.data() + first_panel_, columns, target);
  }

  /// target += or = left * right, without the work for the zeros of `left`. The rows of `right` and
  /// `target` are contiguous, and `left` is a plain matrix.
  void multiply_sparse(const LeftMatrix& left, std::size_t rows, const RightMatrix& right,
                       const ProductTarget& target);

 private:
  /// The same for sizes that fit into the caches.
  void multiply_sparse_block(const LeftMatrix& left, std::size_t rows, const RightMatrix& right,
                             const ProductTarget& target);

  const ProductLevel* level_;
  std::vector<SparseTerm> terms_;
  std::vector<float> memory_;
  std::size_t first_panel_ = 0;  ///< offset of the first whole cache line in memory_
};

}  // namespace signet
