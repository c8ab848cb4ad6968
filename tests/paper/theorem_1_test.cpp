// Theorem 1: with eta = 1 / sqrt(K), min_k E|g(x_k)|^2 is at most (f_0 - f* + L / 2) / (c sqrt(K)),
// c = b_1 sqrt(M) + b_2. Its shape: the left side falls like K^(-1/2), and its floor like M^(-1/2).
// Noise is uniform, thus symmetric (Assumption 4), on every coordinate; sign(0) = 0.
//
// How sure: the exponent is the slope of a straight line through the logarithms, measured in
// kRepeats independent repeats. It is accepted as -1/2 when Student's interval around the mean
// slope, two-sided at 99.9 %, lies within -1/2 +- 0.1 (a test of equivalence: the claim is made
// only where the data show it, not wherever they fail to refute it). Expectations are means over
// kAlike coordinates, which are independent of each other and alike.
#include <algorithm>
#include <cmath>
#include <limits>
#include <vector>

#include "core/base/random.hpp"
#include "simulation/paper/descent.hpp"
#include "simulation/paper/problem.hpp"
#include "tests/support/catch.hpp"

namespace signet::paper {

namespace {

constexpr std::size_t kAlike = 192, kRepeats = 6;
constexpr double kStudent = 6.869;  // two-sided 99.9 %, kRepeats - 1 = 5 degrees of freedom

struct Setting {
  bool convex = true;
  std::uint64_t iterations = 0;  // K
  std::size_t voters = 1;        // M
  RateSpec rate;
};

RateSpec rate_of_theorem(double /*iterations*/) {
  RateSpec spec;
  spec.controller = ControllerKind::InverseSqrt;
  spec.value = 1;
  return spec;
}

// K^(-1/4): too slow a fall.
RateSpec wrong_rate(double iterations) {
  RateSpec spec;
  spec.controller = ControllerKind::Fixed;
  spec.value = 0.25 * std::pow(iterations, -0.25);
  return spec;
}

// min_k E|g(x_k)|^2 / d.
double smallest_gradient(const Setting& setting, std::uint64_t seed) {
  const Quadratic quadratic(kAlike);
  const Dip dip(kAlike);
  const Problem& problem = setting.convex ? static_cast<const Problem&>(quadratic) : dip;
  const Noise noise{Noise::Shape::Uniform, 4, kAlike};
  const Descent descent{Direction::Vote, setting.rate, setting.voters, setting.iterations};
  double least = std::numeric_limits<double>::max();
  std::vector<float> gradient(kAlike);
  descend(problem, noise, descent, std::vector<float>(kAlike, 0.5F), seed,
          [&](std::uint64_t /*k*/, std::span<const float> x) {
            problem.gradient(x, gradient);
            double squares = 0;
            for (const float g : gradient) squares += double{g} * double{g};
            least = std::min(least, squares / static_cast<double>(kAlike));
          });
  return least;
}

// Slope of the least-squares line.
double slope(const std::vector<double>& x, const std::vector<double>& y) {
  const auto n = static_cast<double>(x.size());
  double mean_x = 0, mean_y = 0, above = 0, below = 0;
  for (std::size_t i = 0; i < x.size(); ++i) mean_x += x[i] / n, mean_y += y[i] / n;
  for (std::size_t i = 0; i < x.size(); ++i) {
    above += (x[i] - mean_x) * (y[i] - mean_y);
    below += (x[i] - mean_x) * (x[i] - mean_x);
  }
  return above / below;
}

struct Interval {
  double low = 0, high = 0;
  bool shows(double exponent) const { return exponent - 0.1 < low && high < exponent + 0.1; }
};

template <typename Measure>
Interval exponent_of(const std::vector<double>& at, Measure measure) {
  double sum = 0, squares = 0;
  for (std::uint64_t repeat = 0; repeat < kRepeats; ++repeat) {
    std::vector<double> x, y;
    for (const double value : at) {
      x.push_back(std::log(value));
      y.push_back(std::log(measure(value, mix(repeat, static_cast<std::uint64_t>(value)))));
    }
    const double one = slope(x, y);
    sum += one;
    squares += one * one;
  }
  constexpr auto kN = static_cast<double>(kRepeats);
  const double mean = sum / kN;
  const double error = std::sqrt((squares / kN - mean * mean) / (kN - 1));
  return {mean - kStudent * error, mean + kStudent * error};
}

Interval exponent_of_iterations(bool convex, RateSpec (*rate)(double)) {
  return exponent_of({256, 1024, 4096, 16'384}, [=](double iterations, std::uint64_t seed) {
    const auto rounds = static_cast<std::uint64_t>(iterations);
    return smallest_gradient({convex, rounds, 8, rate(iterations)}, seed);
  });
}

}  // namespace

TEST_CASE("Theorem 1: the smallest squared gradient falls like 1 / sqrt(K), convex or not",
          "[paper][paper:thm1][slow]") {
  for (const bool convex : {true, false}) {
    const Interval exponent = exponent_of_iterations(convex, rate_of_theorem);
    INFO((convex ? "convex: " : "not convex: ") << exponent.low << " to " << exponent.high);
    CHECK(exponent.shows(-0.5));
  }
}

TEST_CASE("Theorem 1: the floor of the smallest squared gradient falls like 1 / sqrt(M)",
          "[paper][paper:thm1][slow]") {
  const auto floor_of = [](double voters, std::uint64_t seed) {
    return smallest_gradient({true, 1024, static_cast<std::size_t>(voters), rate_of_theorem(1024)},
                             seed);
  };
  const Interval exponent = exponent_of({1, 4, 16, 64, 256}, floor_of);
  INFO(exponent.low << " to " << exponent.high);
  CHECK(exponent.shows(-0.5));
}

TEST_CASE("Theorem 1: a rate that falls too slowly, and a vote of one, are told from the theorem",
          "[paper][paper:thm1][slow]") {
  // What the checks above would say of a wrong rate and of a coordinator that hears one voter.
  const Interval of_wrong = exponent_of_iterations(true, wrong_rate);
  INFO("rate K^(-1/4): " << of_wrong.low << " to " << of_wrong.high);
  CHECK_FALSE(of_wrong.shows(-0.5));
  const auto deaf = [](double /*voters*/, std::uint64_t seed) {
    return smallest_gradient({true, 1024, 1, rate_of_theorem(1024)}, seed);
  };
  const Interval of_one = exponent_of({1, 4, 16, 64, 256}, deaf);
  INFO("one voter: " << of_one.low << " to " << of_one.high);
  CHECK_FALSE(of_one.shows(-0.5));
}

}  // namespace signet::paper
