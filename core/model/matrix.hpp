#pragma once

// Eigen views of flat memory. Only source files of core/model include this header.
//
// Results must not depend on addresses, which differ between threads and between runs. Eigen
// handles the values before the first aligned address one by one, which changes the order of sum()
// and the rounding of functions such as exp(). Use sum_of() and apply_in_blocks() for these, and
// Products for matrix products.

#include <algorithm>
#include <cstddef>
#include <span>
#include <type_traits>

#include <Eigen/Core>

namespace signet {

using Eigen::Index;
using Matrix = Eigen::Matrix<float, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;

/// A view of a `Plain`, which is read-only if `Value` is const.
template <typename Plain, typename Value>
using ViewOf = Eigen::Map<std::conditional_t<std::is_const_v<Value>, const Plain, Plain>>;

constexpr Index to_index(std::size_t size) {
  return static_cast<Index>(size);
}

/// The first rows * columns values, row by row.
template <typename Value>
ViewOf<Matrix, Value> as_matrix(std::span<Value> values, std::size_t rows, std::size_t columns) {
  return {values.first(rows * columns).data(), to_index(rows), to_index(columns)};
}

template <typename Value>
ViewOf<Eigen::RowVectorXf, Value> as_row(std::span<Value> values) {
  return {values.data(), to_index(values.size())};
}

/// For elementwise arithmetic.
template <typename Value>
ViewOf<Eigen::ArrayX<std::remove_const_t<Value>>, Value> as_array(std::span<Value> values) {
  return {values.data(), to_index(values.size())};
}

/// The sum in an order that depends only on the size. The factor hides the address from Eigen.
template <typename Values>
float sum_of(const Values& values) {
  return (values * 1.0F).sum();
}

/// y = function(x) for an elementwise function of arrays. All values take the same instructions,
/// as they pass through an aligned block. `x` and `y` may be the same memory.
template <typename Function>
void apply_in_blocks(std::span<const float> x, std::span<float> y, Function function) {
  constexpr std::size_t kSize = 32;
  using Block = Eigen::Array<float, kSize, 1>;
  const auto apply = [&](const float* from, float* to) {
    const Block result = function(Block::Map(from));
    Block::Map(to) = result;
  };
  const std::size_t whole = x.size() - x.size() % kSize;
  for (std::size_t first = 0; first < whole; first += kSize) apply(&x[first], &y[first]);
  if (whole == x.size()) return;
  Block rest = Block::Zero();
  std::ranges::copy(x.subspan(whole), rest.data());
  apply(rest.data(), rest.data());
  std::copy_n(rest.data(), x.size() - whole, &y[whole]);
}

}  // namespace signet
