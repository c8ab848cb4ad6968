// Matrix products of the sizes that gradients of jobs/fashion-mlp.toml and jobs/fashion-cnn.toml
// need, beside the most that the same core multiplies and adds while all values stay in its
// registers.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <vector>

#include "core/base/random.hpp"
#include "core/model/products/products.hpp"

namespace signet {
namespace {

using Clock = std::chrono::steady_clock;

#if defined(__AVX512F__)
using Vector = float __attribute__((vector_size(64)));
#elif defined(__AVX2__)
using Vector = float __attribute__((vector_size(32)));
#else
using Vector = float __attribute__((vector_size(16)));
#endif

/// Enough independent sums to hide the latency of each.
constexpr std::size_t kSums = 12;

struct Size {
  const char* use;
  std::size_t rows, depth, columns;
};
constexpr Size kSizes[] = {{"mlp: first layer", 64, 784, 256},
                           {"mlp: its weights' gradient", 784, 64, 256},
                           {"cnn: second convolution", 3136, 800, 64},
                           {"cnn: dense layer", 16, 3136, 512},
                           {"cnn: its weights' gradient", 3136, 16, 512}};

double seconds_since(Clock::time_point begun) {
  return std::chrono::duration<double>(Clock::now() - begun).count();
}

/// Products of floats a second, in registers.
double peak() {
  constexpr std::size_t kTurns = 2'000'000;
  Vector sums[kSums] = {};
  volatile float unknown = 0.999F;  // so that the compiler does not compute ahead
  const Vector factor = Vector{} + unknown;
  const auto begun = Clock::now();
  for (std::size_t turn = 0; turn < kTurns; ++turn) {
#pragma GCC unroll 12
    for (Vector& sum : sums) sum = sum * factor + factor;
  }
  const double seconds = seconds_since(begun);
  for (const Vector& sum : sums) unknown = sum[0];
  return kTurns * kSums * sizeof(Vector) / sizeof(float) / seconds;
}

/// The same for a product of this size.
class Product {
 public:
  explicit Product(const Size& size)
      : size_(size),
        left_(size.rows * size.depth),
        right_(size.depth * size.columns),
        target_(size.rows * size.columns) {
    Rng rng(1);
    for (float& value : left_) value = rng.uniform();
    for (float& value : right_) value = rng.uniform();
  }
  double speed() {
    constexpr double kSeconds = 0.02;
    std::size_t done = 0;
    const auto begun = Clock::now();
    do {
      const LeftMatrix left{left_.data(), size_.depth, nullptr, size_.depth};
      products_.multiply(left, size_.rows, {right_.data(), size_.columns, 1, size_.columns},
                         {target_.data(), size_.columns, 1, false});
      done += size_.rows * size_.depth * size_.columns;
    } while (seconds_since(begun) < kSeconds);
    return static_cast<double>(done) / seconds_since(begun);
  }

 private:
  Size size_;
  Products products_;
  std::vector<float> left_, right_, target_;
};

double median(std::vector<double> values) {
  std::ranges::sort(values);
  return values[values.size() / 2];
}

}  // namespace
}  // namespace signet

int main() {
  using namespace signet;
  constexpr int kRepeats = 15;
  std::printf("%-28s %5s %5s %5s %8s %14s\n", "product", "rows", "depth", "cols", "GFLOP/s",
              "share of peak");
  for (const Size& size : kSizes) {
    Product product(size);
    std::vector<double> speeds, shares;
    for (int repeat = 0; repeat < kRepeats; ++repeat) {
      speeds.push_back(product.speed());
      shares.push_back(speeds.back() / peak());
    }
    std::printf("%-28s %5zu %5zu %5zu %8.1f %12.0f %%\n", size.use, size.rows, size.depth,
                size.columns, 2e-9 * median(speeds), 100 * median(shares));
  }
}
