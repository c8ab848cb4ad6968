// Matrix products of layers by Eigen and by our own kernel, in turn. Products::method_for()
// follows this table.
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <vector>

#include "core/base/random.hpp"
#include "core/model/products/products.hpp"

namespace signet {
namespace {

struct DenseSize {
  std::size_t inputs, units;
};
constexpr DenseSize kSizes[] = {{8, 16},    {64, 1},    {64, 64},   {784, 10},
                                {256, 128}, {784, 256}, {1024, 512}};

std::vector<float> random_floats(std::size_t count) {
  Rng rng(count);
  std::vector<float> values(count);
  for (float& value : values) value = rng.uniform();
  return values;
}

template <typename Work>
double seconds_of(std::size_t calls, Work work) {
  using Clock = std::chrono::steady_clock;
  const auto begun = Clock::now();
  for (std::size_t call = 0; call < calls; ++call) work();
  return std::chrono::duration<double>(Clock::now() - begun).count() / static_cast<double>(calls);
}

/// Prints Eigen's speed, and the ratio of the shortest times.
void compare(const Product& product, ProductMethod method = ProductMethod::Kernel) {
  const std::size_t terms = product.a.rows * product.a.columns * product.b.columns;
  const std::size_t calls = 1 + 1'000'000 / (terms + 1000);
  Products products;
  double eigen = 1e9, kernel = 1e9;
  for (int repeat = 0; repeat < 15; ++repeat) {
    eigen = std::min(eigen,
                     seconds_of(calls, [&] { products.compute(product, ProductMethod::Library); }));
    kernel = std::min(kernel, seconds_of(calls, [&] { products.compute(product, method); }));
  }
  std::printf(" | %5.1f %5.2f%c", 2e-9 * static_cast<double>(terms) / eigen, eigen / kernel,
              products.method_for(product) == method ? '*' : ' ');
}

void compare_dense(std::size_t inputs, std::size_t units, std::size_t samples) {
  const auto x = random_floats(samples * inputs), w = random_floats(units * inputs);
  auto dy = random_floats(samples * units);
  auto dx = x, dw = w, y = dy;
  std::printf("%6zu %5zu %7zu", inputs, units, samples);
  compare({{x.data(), samples, inputs, inputs},
           {w.data(), inputs, units, 1, inputs},
           {y.data(), samples, units, units},
           true});
  compare({{dy.data(), samples, units, units},
           {w.data(), units, inputs, inputs},
           {dx.data(), samples, inputs, inputs},
           false});
  compare({{dy.data(), units, samples, 1, units},
           {x.data(), samples, inputs, inputs},
           {dw.data(), units, inputs, inputs},
           false});
  for (float& value : dy) value = std::max(value - 0.5F, 0.0F);
  compare({{dy.data(), units, samples, 1, units},
           {x.data(), samples, inputs, inputs},
           {dw.data(), units, inputs, inputs},
           false},
          ProductMethod::SparseKernel);
  std::printf("\n");
}

}  // namespace
}  // namespace signet

int main() {
  std::printf("Eigen's GFLOP/s, and its time divided by the kernel's; *: the kernel is used\n");
  std::printf(
      "inputs units samples | Y += X W'    | dX = dY W    | dW = dY' X   | half of dY is 0\n");
  for (const auto& [inputs, units] : signet::kSizes)
    for (const std::size_t samples : {1U, 4U, 16U, 64U, 256U})
      signet::compare_dense(inputs, units, samples);
}
