#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <string>
#include <vector>

#include "agent/trainer/private_gradient.hpp"
#include "core/base/random.hpp"
#include "core/platform/threads/team.hpp"
#include "tests/agent/privacy/private_jobs.hpp"
#include "tests/support/synthetic.hpp"

namespace signet {
namespace clipping_test {

constexpr std::size_t kSamples = 9, kInputs = 72;

ModelSpec model_of(const std::string& layers, const std::string& input = "[2, 6, 6]") {
  return test::job_of("name = \"m\"\ndata.classes = 3\nmodel.input = " + input +
                      "\nmodel.layers = [" + layers + R"(, { type = "dense", units = 3 }])")
      .model;
}

std::vector<ModelSpec> models() {
  return {model_of(R"({ type = "flatten" }, { type = "dense", units = 5 }, { type = "tanh" })"),
          model_of(R"({ type = "conv2d", channels = 4, kernel = 3, padding = 1 }, { type = "relu" },
                      { type = "max_pool", kernel = 2 }, { type = "conv2d", channels = 3, kernel = 2 },
                      { type = "relu" }, { type = "flatten" })"),
          model_of(R"({ type = "conv1d", channels = 2, kernel = 5, trainable = false },
                      { type = "sigmoid" }, { type = "conv1d", channels = 2, kernel = 3, stride = 2 },
                      { type = "flatten" })",
                   "[2, 36]")};
}

Batch random_batch(std::uint64_t seed) {
  Rng rng(seed);
  Batch batch;
  batch.size = kSamples;
  for (std::size_t sample = 0; sample < kSamples; ++sample) {
    const double size = std::pow(10.0, static_cast<double>(sample) / 2 - 2);
    for (std::size_t i = 0; i < kInputs; ++i)
      batch.features.push_back(static_cast<float>(size * rng.normal()));
    batch.labels.push_back(static_cast<std::int32_t>(rng.below(3)));
  }
  return batch;
}

double distance(std::span<const float> a, std::span<const float> b) {
  double sum = 0;
  for (std::size_t i = 0; i < a.size(); ++i) sum += std::pow(double{a[i]} - double{b[i]}, 2);
  return std::sqrt(sum);
}

TEST_CASE("clipped gradients equal those of single samples, clipped one by one", "[privacy]") {
  for (const ModelSpec& model : models()) {
    auto network = Network::create(model);
    const std::vector<float> x = network->initial_parameters(3), zero(network->trained_count());
    const Batch batch = random_batch(4);
    std::vector<float> expected(zero.size(), 7), sum = expected, one = zero;
    for (std::size_t sample = 0; sample < kSamples; ++sample) {
      network->loss_and_gradient(x, batch.view().slice(sample, 1), 0, one);
      const auto factor = static_cast<float>(0.5 / std::max(1.0, distance(one, zero)));
      for (std::size_t i = 0; i < one.size(); ++i) expected[i] += factor * one[i];
    }
    network->add_clipped_gradients(x, batch.view(), 0, 0.5, sum);
    CHECK(distance(sum, expected) < 0.004);
  }
}

TEST_CASE("one sample moves the sum by at most 1, whatever its values are", "[privacy]") {
  constexpr float kInfinity = std::numeric_limits<float>::infinity();
  for (const ModelSpec& model : models())
    for (const float value : {0.0F, 1e-30F, 50.0F, -1e7F, 1e14F, 1e19F, 3e38F, kInfinity, NAN})
      for (const std::size_t count : {std::size_t{1}, kInputs}) {
        auto network = Network::create(model);
        const std::vector<float> x = network->initial_parameters(5);
        Batch batch = random_batch(6);
        std::fill_n(&batch.features[4 * kInputs], count, value);
        std::vector<float> with(network->trained_count()), without = with;
        network->add_clipped_gradients(x, batch.view(), 0, 1, with);
        network->add_clipped_gradients(x, batch.view().slice(0, 4), 0, 1, without);
        network->add_clipped_gradients(x, batch.view().slice(5, 4), 0, 1, without);
        CAPTURE(value, count, model.layers.size());
        CHECK(distance(with, without) <= 1);
      }
}

std::vector<float> gradient_of(const Dataset* data, const ModelSpec& model, Mechanism mechanism,
                               const SideBySide& parts = {}) {
  auto space = Workspace::create(model);
  auto random = SecretRandom::for_tests(8);
  const Normalisation scales{{0.5F}, {2}};
  const auto values = private_gradient(mechanism, model, space->network.initial_parameters(1),
                                       {data, scales}, random, *space, parts)
                          .values;
  return {values.begin(), values.end()};
}

TEST_CASE("threads add the same gradients, and the noise only once", "[privacy]") {
  const ModelSpec model = model_of(R"({ type = "dense", units = 300 })", "[40]");
  const Dataset data = test::make_blobs(200, 40, 3, 1);
  Team team(3);
  const SideBySide parts{3, [&](std::size_t count, const auto& compute, const auto& merge) {
                           team.run(count, compute, merge);
                         }};
  const std::vector<float> alone = gradient_of(&data, model, {0.5, 2});
  CHECK(distance(alone, gradient_of(&data, model, {0.5, 2}, parts)) < 1e-3);
  const std::vector<float> noise = gradient_of(nullptr, model, {0.5, 2});
  CHECK(distance(alone, noise) > 5);
  CHECK(std::abs(coarse_mean_square(noise) - 1) < 0.04);
}

TEST_CASE("a missing value is not filled from other samples", "[privacy]") {
  const ModelSpec model = model_of(R"({ type = "tanh" })", "[2]");
  const Dataset few({2}, std::vector<float>{NAN, 1, NAN, 2, NAN, 3, 0, 4}, {0, 0, 0, 1}, {});
  const Dataset more({2}, std::vector<float>{NAN, 1, NAN, 2, NAN, 3, 0, 4, 1e4F, 0},
                     {0, 0, 0, 1, 2}, {});
  CHECK(distance(gradient_of(&few, model, {1, 1}), gradient_of(&more, model, {1, 1})) <= 1);
}

}  // namespace clipping_test
}  // namespace signet
