// Included by one file for each instruction set (see BackboneLoops), with vectors of its size.
#include <cstdint>

#include "core/backbone/loops.hpp"

namespace signet {
namespace {

#if defined(__AVX2__)
using Vector = float __attribute__((vector_size(32)));
#else
using Vector = float __attribute__((vector_size(16)));
#endif
constexpr std::size_t kLanes = sizeof(Vector) / sizeof(float);
using Kind = BackboneActivation::Kind;

// For a Vector or a float, at any address.
template <typename T>
T load(const float* from) {
  T values;
  __builtin_memcpy(&values, from, sizeof values);
  return values;
}
template <typename T>
void store(T values, float* to) {
  __builtin_memcpy(to, &values, sizeof values);
}
template <typename T>
T larger(T a, T b) {
  return a > b ? a : b;
}
template <typename T>
T clipped(T x, float low, float high) {
  const T top = T{} + high;
  x = larger(T{} + low, x);
  return top < x ? top : x;
}

Vector power_of_two(Vector exponent) {
  using Whole = std::int32_t __attribute__((vector_size(sizeof(Vector))));
  return __builtin_bit_cast(Vector, (__builtin_convertvector(exponent, Whole) + 127) << 23);
}
Vector nearest_whole(Vector x) {
  using Whole = std::int32_t __attribute__((vector_size(sizeof(Vector))));
  // The conversion rounds towards 0, so that it needs positive numbers.
  return __builtin_convertvector(__builtin_convertvector(x + 128.5F, Whole) - 128, Vector);
}

/// With exp(x) = 2^n exp(r) for the smallest r, whose Taylor series converges fast.
Vector sigmoid(Vector x) {
  constexpr float limit = 80, log_of_two = 0.69314718F;
  x = -x < limit ? larger(-x, Vector{} - limit) : Vector{} + limit;
  const Vector n = nearest_whole(x * (1 / log_of_two)), r = x - n * log_of_two;
  const Vector tail = 1.0F / 24 + r * (1.0F / 120 + r * (1.0F / 720));
  return 1 / (1 + power_of_two(n) * (1 + r * (1 + r * (0.5F + r * (1.0F / 6 + r * tail)))));
}
float sigmoid(float x) {
  return sigmoid(Vector{} + x)[0];
}

/// Calls `use` with the activation as a function of a Vector or a float.
template <typename Use>
void with_function(const BackboneActivation& function, const Use& use) {
  const float a = function.a, b = function.b;
  switch (function.kind) {
    case Kind::None: return use([](auto x) { return x; });
    case Kind::Clip: return use([=](auto x) { return clipped(x, a, b); });
    case Kind::HardSigmoid: return use([=](auto x) { return clipped(a * x + b, 0, 1); });
    case Kind::HardSwish: return use([=](auto x) { return x * clipped(a * x + b, 0, 1); });
    case Kind::Sigmoid: return use([](auto x) { return sigmoid(x); });
    case Kind::Swish: return use([](auto x) { return x * sigmoid(x); });
  }
}

/// Calls visit(T{}, i) for whole vectors, then for the remaining floats.
template <typename Visit>
[[gnu::always_inline]] inline void for_values(std::size_t count, const Visit& visit) {
  std::size_t i = 0;
  for (; i + kLanes <= count; i += kLanes) visit(Vector{}, i);
#pragma GCC unroll 1
  for (; i < count; ++i) visit(0.0F, i);
}

void activate(const PixelRows& values, const float* bias, const BackboneActivation& function) {
  with_function(function, [all = values, bias](const auto apply) {
    for (std::size_t row = 0; row < all.rows; ++row)
      for_values(all.columns,
                 [&, at = all.data + row * all.row_step]<typename T>(T, std::size_t i) {
                   store(apply(load<T>(at + i) + load<T>(bias + i)), at + i);
                 });
  });
}

/// The part of a window that lies inside the input.
struct Overlap {
  std::size_t skipped, count, first;  ///< of the window; the first pixel of the input
};

Overlap overlap(const WindowAxis& axis, std::size_t position, std::size_t size) {
  const std::size_t start = position * axis.stride;  // in the padded input
  const std::size_t begin = start < axis.before ? axis.before : start;
  const std::size_t end =
      start + axis.kernel < axis.before + size ? start + axis.kernel : axis.before + size;
  return begin < end ? Overlap{begin - start, end - begin, begin - axis.before} : Overlap{0, 0, 0};
}

/// The pixels and weights under a window, from one channel on. Steps are in floats.
struct Taps {
  const float *values, *weights, *bias;
  float* to;
  std::size_t rows, columns, channels, values_step, weights_step;
};

/// Several sums at once, so that none waits for the previous one.
template <typename T, std::size_t Count>
[[gnu::always_inline]] inline void add_taps(const Taps& taps, std::size_t channel, float low,
                                            float high) {
  constexpr std::size_t lanes = sizeof(T) == sizeof(float) ? 1 : kLanes;
  T sums[Count];
#pragma GCC unroll 6
  for (std::size_t v = 0; v < Count; ++v) sums[v] = load<T>(taps.bias + channel + v * lanes);
  for (std::size_t y = 0; y < taps.rows; ++y) {
    const float* values = taps.values + y * taps.values_step + channel;
    const float* weights = taps.weights + y * taps.weights_step + channel;
    for (std::size_t x = 0; x < taps.columns; ++x) {
#pragma GCC unroll 6
      for (std::size_t v = 0; v < Count; ++v)
        sums[v] += load<T>(values + v * lanes) * load<T>(weights + v * lanes);
      values += taps.channels;
      weights += taps.channels;
    }
  }
#pragma GCC unroll 6
  for (std::size_t v = 0; v < Count; ++v)
    store(clipped(sums[v], low, high), taps.to + channel + v * lanes);
}

void depthwise(const ChannelWindow& given, const float* weights, const float* bias,
               const BackboneActivation& function) {
  const ChannelWindow window = given;  // a copy, which the stores cannot change
  const std::size_t channels = window.in.channels;
  const bool clips = function.kind == Kind::Clip;
  const float low = clips ? function.a : -__builtin_inff();
  const float high = clips ? function.b : __builtin_inff();
  for (std::size_t y = 0; y < window.out.height; ++y) {
    const Overlap rows = overlap(window.rows, y, window.in.height);
    float* const to = window.to + y * window.out.width * channels;
    for (std::size_t x = 0; x < window.out.width; ++x) {
      const Overlap columns = overlap(window.columns, x, window.in.width);
      const Taps taps{window.from + (rows.first * window.in.width + columns.first) * channels,
                      weights + (rows.skipped * window.columns.kernel + columns.skipped) * channels,
                      bias,
                      to + x * channels,
                      rows.count,
                      columns.count,
                      channels,
                      window.in.width * channels,
                      window.columns.kernel * channels};
      std::size_t i = 0;
      for (; i + 6 * kLanes <= channels; i += 6 * kLanes) add_taps<Vector, 6>(taps, i, low, high);
      for (; i + 2 * kLanes <= channels; i += 2 * kLanes) add_taps<Vector, 2>(taps, i, low, high);
      for (; i + kLanes <= channels; i += kLanes) add_taps<Vector, 1>(taps, i, low, high);
      for (; i < channels; ++i) add_taps<float, 1>(taps, i, low, high);
    }
    if (clips || function.kind == Kind::None) continue;
    with_function(function, [&](const auto apply) {
      for_values(window.out.width * channels,
                 [&]<typename T>(T, std::size_t i) { store(apply(load<T>(to + i)), to + i); });
    });
  }
}

void max_pool(const ChannelWindow& given) {
  const ChannelWindow window = given;
  const std::size_t channels = window.in.channels, row_step = window.in.width * channels;
  float* to = window.to;
  for (std::size_t y = 0; y < window.out.height; ++y) {
    const Overlap rows = overlap(window.rows, y, window.in.height);
    for (std::size_t x = 0; x < window.out.width; ++x, to += channels) {
      const Overlap columns = overlap(window.columns, x, window.in.width);
      const float* from = window.from + rows.first * row_step + columns.first * channels;
      for_values(channels, [&]<typename T>(T, std::size_t i) {
        T most = load<T>(from + i);
        for (std::size_t dy = 0; dy < rows.count; ++dy)
          for (std::size_t dx = 0; dx < columns.count; ++dx)
            most = larger(most, load<T>(from + dy * row_step + dx * channels + i));
        store(most, to + i);
      });
    }
  }
}

/// The pixels of a window with its padding. The last window may reach beyond the padding.
std::size_t padded_count(const WindowAxis& axis, std::size_t position, std::size_t size) {
  const std::size_t rest = axis.before + size + axis.after - position * axis.stride;
  return rest < axis.kernel ? rest : axis.kernel;
}

void average_pool(const ChannelWindow& given, bool counts_padding) {
  const ChannelWindow window = given;
  const std::size_t channels = window.in.channels, row_step = window.in.width * channels;
  float* to = window.to;
  for (std::size_t y = 0; y < window.out.height; ++y) {
    const Overlap rows = overlap(window.rows, y, window.in.height);
    for (std::size_t x = 0; x < window.out.width; ++x, to += channels) {
      const Overlap columns = overlap(window.columns, x, window.in.width);
      const auto count =
          static_cast<float>(counts_padding ? padded_count(window.rows, y, window.in.height) *
                                                  padded_count(window.columns, x, window.in.width)
                                            : rows.count * columns.count);
      const float* from = window.from + rows.first * row_step + columns.first * channels;
      for_values(channels, [&]<typename T>(T sum, std::size_t i) {
        for (std::size_t dy = 0; dy < rows.count; ++dy)
          for (std::size_t dx = 0; dx < columns.count; ++dx)
            sum += load<T>(from + dy * row_step + dx * channels + i);
        store(sum / count, to + i);
      });
    }
  }
}

void combine(const float* a, const float* b, std::size_t b_step, bool multiplies,
             const PixelRows& given) {
  const PixelRows to = given;
  for (std::size_t row = 0; row < to.rows; ++row, a += to.columns, b += b_step)
    for_values(to.columns, [&]<typename T>(T, std::size_t i) {
      const T left = load<T>(a + i), right = load<T>(b + i);
      store(multiplies ? left * right : left + right, to.data + row * to.row_step + i);
    });
}

}  // namespace
}  // namespace signet
