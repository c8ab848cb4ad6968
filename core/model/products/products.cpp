#include "core/model/products/products.hpp"

#include <algorithm>

#include "core/base/check.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

/// Limit of each size in one call of Eigen, whose copies of the factors then fit on the stack.
constexpr Index kBlockMax = 264;
static_assert(kBlockMax * kBlockMax * sizeof(float) <= EIGEN_STACK_ALLOCATION_LIMIT);

/// Calls work(indices) for nearly equal blocks of [0, size), in whole tiles of Eigen.
template <typename Work>
void for_each_block(Index size, Work work) {
  constexpr Index kTile = 24;
  for (Index first = 0, blocks = (size + kBlockMax - 1) / kBlockMax; blocks > 0; --blocks) {
    const Index rest = size - first;
    const Index count = blocks == 1 ? rest : ((rest - 1) / (blocks * kTile) + 1) * kTile;
    work(Eigen::seqN(first, count));
    first += count;
  }
}

template <typename A, typename B, typename C>
void add_blocks(const A& a, const B& b, C& c) {
  for_each_block(c.rows(), [&](auto i) {
    for_each_block(c.cols(), [&](auto j) {
      for_each_block(a.cols(), [&](auto k) { c(i, j).noalias() += a(i, k) * b(k, j); });
    });
  });
}

/// Calls use() with an Eigen view, whose type depends on the layout.
template <typename Use>
void with_view(const Strided<const float>& matrix, Use use) {
  using Step = Eigen::OuterStride<>;
  const Index rows = to_index(matrix.rows), columns = to_index(matrix.columns);
  if (matrix.column_step == 1) {
    use(Matrix::Map(matrix.data, rows, columns, Step(to_index(matrix.row_step))));
  } else {
    use(Eigen::MatrixXf::Map(matrix.data, rows, columns, Step(to_index(matrix.column_step))));
  }
}

void multiply_by_kernel(const Product& product, ProductKernel& kernel) {
  const auto& [a, b, c, adds] = product;
  // The kernel copies its right factor. If that takes a transposition anyway, c' = b' a' may copy
  // less.
  if (b.column_step != 1 && a.rows < b.columns) {
    kernel.multiply({b.data, b.column_step, nullptr, b.rows, b.row_step}, b.columns,
                    {a.data, a.column_step, a.row_step, a.rows}, {c.data, 1, c.row_step, adds});
  } else {
    kernel.multiply({a.data, a.row_step, nullptr, a.columns, a.column_step}, a.rows,
                    {b.data, b.row_step, b.column_step, b.columns}, {c.data, c.row_step, 1, adds});
  }
}

/// True if at least 40 % of the values are 0, as in a gradient that has passed a ReLU. Looks at 8
/// columns.
bool is_sparse(const Strided<const float>& a) {
  constexpr std::size_t kColumns = 8;
  std::size_t zeros = 0;
  for (std::size_t j = 0; j < kColumns; ++j) {
    const float* column = a.data + j * a.columns / kColumns * a.column_step;
    for (std::size_t i = 0; i < a.rows; ++i) zeros += column[i * a.row_step] == 0 ? 1 : 0;
  }
  return zeros >= kColumns * a.rows / 5 * 2;
}

/// True for the shapes that need the kernel even if Eigen has the same instructions.
bool suits_kernel(const Product& product) {
  const std::size_t rows = product.a.rows, depth = product.a.columns, columns = product.b.columns;
  // Eigen's rounding of the smallest products depends on the address of the result.
  if (rows + depth + columns < EIGEN_GEMM_TO_COEFFBASED_THRESHOLD) return true;
  const std::size_t narrow = std::min(rows, columns);
  if (narrow < 8) return false;
  // With few samples or few units, each value of the large factor is used too rarely to pay for
  // Eigen's copy of it.
  if (product.b.column_step != 1) return depth >= 256 && narrow <= (depth >= 512 ? 64U : 32U);
  if (product.a.column_step != 1 && rows <= 16) return true;
  // With short sums, the pass in which Eigen clears the result counts.
  return depth <= 16;
}

}  // namespace

ProductMethod Products::method_for(const Product& product) const {
  const auto& [a, b, c, adds] = product;
  const std::size_t lanes = kernel_.level().lanes;
  // A sparse product loads a vector for each multiplication; its gain is only known for AVX2.
  const bool is_large = a.rows >= 32 && a.columns >= 16 && b.columns >= 512;
  if (lanes == 8 && is_large && b.column_step == 1 && is_sparse(a))
    return ProductMethod::SparseKernel;
  // Eigen has the instructions of the build. The kernel has wider ones in packages for x86-64, with
  // AVX-512, and on 32-bit ARM.
  constexpr std::size_t kEigenLanes = Eigen::internal::packet_traits<float>::size;
  return lanes > kEigenLanes || suits_kernel(product) ? ProductMethod::Kernel
                                                      : ProductMethod::Library;
}

void Products::compute(const Product& product, ProductMethod method) {
  const Strided<const float>&a = product.a, &b = product.b;
  const Strided<float>& c = product.c;
  SIGNET_CHECK(a.columns == b.rows && c.rows == a.rows && c.columns == b.columns,
               "the sizes of a product fit");
  SIGNET_CHECK(c.column_step == 1, "the rows of a product are contiguous");
  if (method == ProductMethod::Kernel) return multiply_by_kernel(product, kernel_);
  if (method == ProductMethod::SparseKernel)
    return kernel_.multiply_sparse({a.data, a.row_step, nullptr, a.columns, a.column_step}, a.rows,
                                   {b.data, b.row_step, 1, b.columns},
                                   {c.data, c.row_step, 1, product.adds});
  auto C = Matrix::Map(c.data, to_index(c.rows), to_index(c.columns),
                       Eigen::OuterStride<>(to_index(c.row_step)));
  if (!product.adds) C.setZero();
  with_view(a, [&](const auto& A) { with_view(b, [&](const auto& B) { add_blocks(A, B, C); }); });
}

}  // namespace signet
