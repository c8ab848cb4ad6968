#include "core/optim/gradient_density.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include "core/optim/rate_controller.hpp"
#include "core/optim/smoothness.hpp"
#include "tests/support/catch.hpp"

namespace signet::gradient_density_test {

/// The density of four micro-batches of ten samples. Each sample has a gradient for the first
/// `dense` coordinates, and for `own` ones that no other sample has.
std::optional<double> density_of(std::size_t dimension, std::size_t dense, std::size_t own) {
  GradientDensity density(dimension);
  density.add(std::vector<float>(dimension, 1));
  density.clear();
  for (std::size_t part = 0; part < 4; ++part) {
    std::vector<float> gradient(dimension);
    std::ranges::fill(std::span(gradient).first(dense), -1.0F);
    std::ranges::fill(std::span(gradient).subspan(dense + part * 10 * own, 10 * own), 0.5F);
    density.add(std::span(gradient).first(77));
    density.add(std::span(gradient).subspan(77));
  }
  return density.value(40);
}

TEST_CASE("the density of an embedding is the share that one sample touches", "[core][optim]") {
  CHECK(density_of(50'000, 100, 50).value_or(0) == Approx(0.003 / (1 - 0.009)));
  CHECK(density_of(2'000'000, 4000, 2000).value_or(0) == Approx(0.003).epsilon(0.03));
}

TEST_CASE("gradients with the zeros of ReLU units, or only zeros, count as dense",
          "[core][optim]") {
  CHECK(density_of(1000, 249, 0).value_or(0) == Approx(1).epsilon(0.02));
  CHECK_FALSE(density_of(1000, 250, 0));
  CHECK_FALSE(density_of(1000, 1000, 0));
  CHECK_FALSE(density_of(1000, 0, 0));
}

TEST_CASE("only a majority of the voters can lower the density", "[core][optim]") {
  CHECK(median_density({0.1}, 2) == 1);
  CHECK(median_density({0.1, -5, 0}, 3) == 1);
  CHECK(median_density({0.2, 1e-9}, 3) == 0.2);
  CHECK(median_density({0.2, 0.1}, 2) == 0.2);
  CHECK(median_density({}, 0) == 1);
}

TEST_CASE("a hundredth of the density gives ten times the rate, unless the job has its own L",
          "[core][optim]") {
  const auto rate = [](const Smoothness& smoothness, double density) {
    RateSpec spec;
    spec.smoothness = smoothness;
    RoundStatistics s;
    s.local = 1;
    s.voters = 2;
    s.density = density;
    return double{RateController::create(spec, 100'000, 300, {.parameter_rms = 1})->rate(s)};
  };
  CHECK(rate(ByDimension{}, 0.01) == Approx(10 * rate(ByDimension{}, 1)));
  CHECK(rate(1e5, 0.01) == rate(ByDimension{}, 1));
}

}  // namespace signet::gradient_density_test
