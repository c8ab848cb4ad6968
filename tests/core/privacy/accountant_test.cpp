#include "core/privacy/accountant.hpp"

#include <cmath>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace accountant_test {

double epsilon_of(Mechanism mechanism, std::uint64_t votes, double delta) {
  return PrivacyLoss().plus(PrivacyLoss(mechanism), votes).epsilon(delta);
}

TEST_CASE("the accountant agrees with the values of Opacus and TensorFlow Privacy", "[privacy]") {
  const auto close_to = [](double epsilon, double published) {
    return std::abs(epsilon / published - 1) < 1e-5;
  };
  CHECK(close_to(epsilon_of({0.04, 1.5}, 2250, 1e-5), 7.3291112));
  CHECK(close_to(epsilon_of({0.0025, 1.3}, 6000, 1e-5), 0.7242234));
  CHECK(close_to(epsilon_of({0.001, 1}, 30'000, 1e-7), 1.4154988));
  CHECK(close_to(epsilon_of({0.01, 0.7}, 120, 1e-5), 3.2391922));
  CHECK(close_to(epsilon_of({1, 0.7}, 2, 1e-5), 10.8602036));
}

TEST_CASE("the accountant is never below the published tight values", "[privacy]") {
  CHECK(epsilon_of({0.04, 1.5}, 2249, 1e-5) > 6.7773957);
  CHECK(epsilon_of({0.2, 0.5}, 3, 0.15594) > 1.001);
  CHECK(epsilon_of({1, std::sqrt(3.0)}, 3, 0.126936) > 1.001);
}

TEST_CASE("the divergences of whole orders equal their binomial sums", "[privacy]") {
  Rng rng(1);
  for (int trial = 0; trial < 200; ++trial) {
    const double q = std::pow(10.0, -3 * double{rng.uniform()} - 0.01);
    const double noise = 0.4 * std::pow(100.0, double{rng.uniform()});
    const auto order = static_cast<int>(2 + rng.below(10));
    double sum = 0, ways = 1;
    for (int k = 0; k <= order; ++k) {
      sum += ways * std::pow(q, k) * std::pow(1 - q, order - k) *
             std::exp(k * (k - 1) / (2 * noise * noise));
      ways *= (order - k) / (k + 1.0);
    }
    const double exact = std::log(sum) / (order - 1);
    CAPTURE(q, noise, order);
    CHECK(std::abs(renyi_divergence({q, noise}, order) - exact) < 1e-9 * exact + 1e-14);
  }
}

TEST_CASE("the noise for an epsilon reaches it, and is hardly more than needed", "[privacy]") {
  for (const double epsilon : {0.05, 1.0, 8.0, 100.0})
    for (const std::uint64_t votes : {25U, 500U, 10'000'000U})
      for (const double delta : {1e-12, 1e-5}) {
        const double rate = 25.0 / static_cast<double>(votes);
        const double noise = noise_for(epsilon, delta, rate, votes);
        CAPTURE(epsilon, votes, delta, noise);
        CHECK(epsilon_of({rate, noise}, votes, delta) <= epsilon);
        CHECK(epsilon_of({rate, 0.998 * noise}, votes, delta) > epsilon);
      }
  CHECK(epsilon_of({0.5, 1}, 0, 1e-5) == 0);
}

}  // namespace accountant_test
}  // namespace signet
