// The inner loops of the matrix products of core/model on NEON, with marks for llvm-mca as in
// mca_loops.cpp.
#include "core/model/products/kernel.inc"
#include "tests/bench/mca_turns.hpp"

namespace signet::mca {

/// multiply_tile: a column of eight rows times two vectors, 64 products of floats.
void multiply(const LeftMatrix& left, const float* panel, float* into) {
  const float* rows[kTileRows];
#pragma GCC unroll 8
  for (std::size_t r = 0; r < kTileRows; ++r) rows[r] = left.data + r * left.row_step;
  Vector sums[kTileRows][kTileVectors] = {};
  for (std::size_t i = 0; i != left.run_length; ++i, panel += kWidth) {
    SIGNET_TURN_BEGINS("multiply_8x8", (kTileRows + kWidth) * sizeof(float));
    add_outer_product(rows, i, panel, sums);
    SIGNET_TURN_ENDS();
  }
#pragma GCC unroll 8
  for (std::size_t r = 0; r < kTileRows; ++r)
#pragma GCC unroll 2
    for (std::size_t v = 0; v < kTileVectors; ++v)
      store(sums[r][v], into + r * kWidth + v * kLanes);
}

}  // namespace signet::mca
