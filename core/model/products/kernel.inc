// Included by one file for each instruction set (see ProductLevel), with vectors of its size.
#include "core/model/products/kernel.hpp"

namespace signet {
namespace {

#if defined(__AVX512F__)
constexpr std::size_t kBytes = 64, kTileRows = 8;
constexpr std::string_view kName = "avx512";
#elif defined(__AVX2__)
constexpr std::size_t kBytes = 32, kTileRows = 6;
constexpr std::string_view kName = "avx2";
#elif defined(__aarch64__)
constexpr std::size_t kBytes = 16, kTileRows = 8;
constexpr std::string_view kName = "neon";
#elif defined(__arm__) && !defined(__ARM_NEON)
// Without vectors, the 16 sums of a tile and its factors must fit into 32 registers.
constexpr std::size_t kBytes = 8, kTileRows = 4;
constexpr std::string_view kName = "portable";
#else
constexpr std::size_t kBytes = 16, kTileRows = 4;
constexpr std::string_view kName = "portable";
#endif
constexpr std::size_t kLanes = kBytes / sizeof(float), kTileVectors = 2;
constexpr std::size_t kWidth = kTileVectors * kLanes;

#if defined(__arm__) && !defined(__ARM_NEON)
/// gcc would keep its own vector types in memory here.
struct Vector {
  float first, second;
  friend Vector operator+(Vector a, Vector b) { return {a.first + b.first, a.second + b.second}; }
  friend Vector operator*(float a, Vector b) { return {a * b.first, a * b.second}; }
  void operator+=(Vector other) { *this = *this + other; }
};

inline Vector load(const float* from) {
  return {from[0], from[1]};
}
inline void store(Vector values, float* to) {
  to[0] = values.first;
  to[1] = values.second;
}
#else
using Vector = float __attribute__((vector_size(kBytes)));

// For values at any address.
inline Vector load(const float* from) {
  Vector values;
  __builtin_memcpy(&values, from, kBytes);
  return values;
}
inline void store(Vector values, float* to) {
  __builtin_memcpy(to, &values, kBytes);
}
#endif

/// A tile of the product: some rows of the left factor and a panel of the right one.
struct Place {
  const LeftMatrix& left;
  std::size_t row;
  const float* panel;
  const ProductTarget& target;
  std::size_t column, columns;  ///< of the target; how many of the panel's are its
};

template <std::size_t Rows>
void set_rows(const LeftMatrix& left, std::size_t row, const float* (&rows)[Rows]) {
#pragma GCC unroll 8
  for (std::size_t r = 0; r < Rows; ++r)
    rows[r] = left.data +
              (left.row_offsets != nullptr ? left.row_offsets[row + r] : (row + r) * left.row_step);
}

/// Writes a tile whose columns are not contiguous, or not whole vectors.
void put_each(const Place& place, const float* sums, std::size_t rows) {
  const ProductTarget& to = place.target;
  for (std::size_t r = 0; r < rows; ++r)
    for (std::size_t j = 0; j < place.columns; ++j) {
      float& value = to.data[(place.row + r) * to.row_step + (place.column + j) * to.column_step];
      value = to.adds ? value + sums[r * kWidth + j] : sums[r * kWidth + j];
    }
}

/// Adds the products of one column of the left factor and one row of the panel.
template <std::size_t Rows, std::size_t Vectors>
[[gnu::always_inline]] inline void add_outer_product(const float* const (&rows)[Rows],
                                                     std::size_t column, const float* panel,
                                                     Vector (&sums)[Rows][Vectors]) {
  Vector right[Vectors];
#pragma GCC unroll 2
  for (std::size_t v = 0; v < Vectors; ++v) right[v] = load(panel + v * kLanes);
#pragma GCC unroll 8
  for (std::size_t r = 0; r < Rows; ++r)
#pragma GCC unroll 2
    for (std::size_t v = 0; v < Vectors; ++v) sums[r][v] += rows[r][column] * right[v];
}

template <std::size_t Rows, std::size_t Vectors>
void multiply_tile(const Place& place) {
  const LeftMatrix& left = place.left;
  const float* rows[Rows];
  set_rows(left, place.row, rows);
  const float* panel = place.panel;
  Vector sums[Rows][Vectors] = {};
  for (std::size_t run = 0; run < left.runs; ++run) {
    const std::size_t end = left.run_length * left.step;
    for (std::size_t i = 0; i != end; i += left.step, panel += kWidth)
      add_outer_product(rows, i, panel, sums);
#pragma GCC unroll 8
    for (std::size_t r = 0; r < Rows; ++r) rows[r] += left.run_step;
  }
  const ProductTarget to = place.target;  // a copy, which the stores cannot change
  if (to.column_step == 1 && place.columns == Vectors * kLanes) {
    float* begin = to.data + place.row * to.row_step + place.column;
#pragma GCC unroll 8
    for (std::size_t r = 0; r < Rows; ++r)
#pragma GCC unroll 2
      for (std::size_t v = 0; v < Vectors; ++v) {
        float* const at = begin + r * to.row_step + v * kLanes;
        store(to.adds ? load(at) + sums[r][v] : sums[r][v], at);
      }
    return;
  }
  float each[Rows * kWidth];
#pragma GCC unroll 8
  for (std::size_t r = 0; r < Rows; ++r)
#pragma GCC unroll 2
    for (std::size_t v = 0; v < Vectors; ++v) store(sums[r][v], each + r * kWidth + v * kLanes);
  put_each(place, each, Rows);
}

/// Computes a tile of `rows` rows, at most Rows.
template <std::size_t Vectors, std::size_t Rows = kTileRows>
void multiply_rows(std::size_t rows, const Place& place) {
  if constexpr (Rows > 1) {
    if (rows < Rows) return multiply_rows<Vectors, Rows - 1>(rows, place);
  }
  multiply_tile<Rows, Vectors>(place);
}

void multiply(const LeftMatrix& left, std::size_t rows, const float* panels, std::size_t columns,
              const ProductTarget& target) {
  const std::size_t depth = left.runs * left.run_length;
  std::size_t tiles = (rows + kTileRows - 1) / kTileRows;
  // Tiles of nearly equal height: a single row takes nearly as long as a whole tile.
  for (std::size_t row = 0; row < rows; --tiles) {
    const std::size_t height = (rows - row + tiles - 1) / tiles;
    for (std::size_t column = 0; column < columns; column += kWidth) {
      const std::size_t left_over = columns - column;
      const Place place{left,   row,    panels + column * depth,
                        target, column, left_over < kWidth ? left_over : kWidth};
      if (left_over > kLanes) {
        multiply_rows<2>(height, place);
      } else {
        multiply_rows<1>(height, place);
      }
    }
    row += height;
  }
}

/// Number of vectors that are summed at once. With fewer, the processor would wait for the previous
/// sum.
constexpr std::size_t kSumsMax = 10;

template <std::size_t Vectors>
void sum_vectors(const SparseTerm* terms, std::size_t count, const float* from, std::size_t last,
                 float* target, bool adds) {
  Vector sums[Vectors] = {};
#pragma GCC unroll 10
  for (std::size_t i = 0; i < Vectors * kLanes; i += 16) __builtin_prefetch(target + i);
  for (std::size_t i = 0; i < count; ++i) {
    const float* row = from + terms[i].offset;
#pragma GCC unroll 10
    for (std::size_t v = 0; v < Vectors; ++v) sums[v] += terms[i].factor * load(row + v * kLanes);
  }
#pragma GCC unroll 10
  for (std::size_t v = 0; v + 1 < Vectors; ++v)
    store(adds ? load(target + v * kLanes) + sums[v] : sums[v], target + v * kLanes);
  target += (Vectors - 1) * kLanes;
  if (last == kLanes) {
    store(adds ? load(target) + sums[Vectors - 1] : sums[Vectors - 1], target);
  } else {
    // A copy, because a variable index would move all sums from registers to memory.
    float rest[kLanes];
    store(sums[Vectors - 1], rest);
    for (std::size_t i = 0; i < last; ++i) target[i] = adds ? target[i] + rest[i] : rest[i];
  }
}

template <std::size_t Vectors = kSumsMax>
void sum_some(std::size_t vectors, const SparseTerm* terms, std::size_t count, const float* from,
              std::size_t last, float* target, bool adds) {
  if constexpr (Vectors > 1) {
    if (vectors < Vectors)
      return sum_some<Vectors - 1>(vectors, terms, count, from, last, target, adds);
  }
  sum_vectors<Vectors>(terms, count, from, last, target, adds);
}

void sum_terms(const SparseTerm* terms, std::size_t count, const float* from, std::size_t length,
               float* target, bool adds) {
  constexpr std::size_t kPiece = kSumsMax * kLanes;
  for (std::size_t at = 0; at < length; at += kPiece) {
    const std::size_t size = length - at < kPiece ? length - at : kPiece;
    const std::size_t vectors = (size + kLanes - 1) / kLanes;
    sum_some(vectors, terms, count, from + at, size - (vectors - 1) * kLanes, target + at, adds);
  }
}

bool available() {
#if defined(__AVX512F__)
  return __builtin_cpu_supports("avx512f") != 0 && __builtin_cpu_supports("avx512bw") != 0 &&
         __builtin_cpu_supports("avx512cd") != 0 && __builtin_cpu_supports("avx512dq") != 0 &&
         __builtin_cpu_supports("avx512vl") != 0;
#elif defined(__AVX2__)
  return __builtin_cpu_supports("avx2") != 0 && __builtin_cpu_supports("fma") != 0 &&
         __builtin_cpu_supports("bmi2") != 0;
#else
  return true;
#endif
}

}  // namespace

}  // namespace signet
