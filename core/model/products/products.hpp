#pragma once

#include <cstddef>

#include "core/model/products/kernel.hpp"

namespace signet {

/// A matrix in memory: element (i, j) is data[i * row_step + j * column_step]. One step is 1.
template <typename Value>
struct Strided {
  Value* data = nullptr;
  std::size_t rows = 0, columns = 0, row_step = 0, column_step = 1;

  /// Describes an Eigen view, a block of one, or its transpose.
  template <typename View>
  static Strided of(View& view) {
    return {view.data(), static_cast<std::size_t>(view.rows()),
            static_cast<std::size_t>(view.cols()), static_cast<std::size_t>(view.rowStride()),
            static_cast<std::size_t>(view.colStride())};
  }
};

/// c = a b, or c += a b. The rows of c are contiguous, and c overlaps neither factor.
struct Product {
  Strided<const float> a, b;
  Strided<float> c;
  bool adds = false;

  template <typename A, typename B, typename C>
  static Product of(const A& left, const B& right, C& result, bool adding) {
    return {Strided<const float>::of(left), Strided<const float>::of(right),
            Strided<float>::of(result), adding};
  }
};

enum class ProductMethod {
  Library,  ///< Eigen
  Kernel,
  SparseKernel,  ///< skips the zeros of a; the rows of b must be contiguous
};

/// Matrix products of Eigen views. Eigen computes them, except where ProductKernel is at least 10 %
/// faster (`./dev bench products`). Equal values in equal layouts give equal bits at any address.
/// Eigen takes up to 550 KiB of stack, and no heap.
class Products {
 public:
  explicit Products(const ProductLevel& level = product_level()) : kernel_(level) {}

  /// c = a b
  template <typename A, typename B, typename C>
  void multiply(const A& a, const B& b, C&& c) {
    compute(Product::of(a, b, c, false));
  }
  /// c += a b
  template <typename A, typename B, typename C>
  void multiply_add(const A& a, const B& b, C&& c) {
    compute(Product::of(a, b, c, true));
  }
  /// c += a b, where the bits of a row depend neither on its position nor on the number of rows.
  /// Eigen's do, so that this always uses the kernel.
  template <typename A, typename B, typename C>
  void multiply_add_rows(const A& a, const B& b, C&& c) {
    compute(Product::of(a, b, c, true), ProductMethod::Kernel);
  }
  void compute(const Product& product) { compute(product, method_for(product)); }

  // For tests and benchmarks, which compare the methods.
  ProductMethod method_for(const Product& product) const;
  void compute(const Product& product, ProductMethod method);

  /// For products with the patches of an image, which no Eigen view describes.
  ProductKernel& kernel() { return kernel_; }

 private:
  ProductKernel kernel_;
};

}  // namespace signet
