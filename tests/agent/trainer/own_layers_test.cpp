#include "agent/trainer/own_layers.hpp"

#include <numeric>
#include <vector>

#include "agent/trainer/learner.hpp"
#include "core/model/network.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {

namespace {

LayerSpec dense(std::size_t units, bool trainable = true, bool local = false) {
  LayerSpec layer;
  layer.units = units;
  layer.trainable = trainable;
  layer.local = local;
  return layer;
}

/// Layers with 4, 6, 6 and 3 parameters: voted on, own, frozen, voted on.
ModelSpec mixed_model() {
  ModelSpec spec;
  spec.input = {1};
  spec.layers = {dense(2), dense(2, false, true), dense(2, false), dense(1)};
  spec.loss = LossKind::MeanSquaredError;
  spec.outputs = 1;
  return spec;
}

std::vector<float> counted_from(float first, std::size_t size) {
  std::vector<float> values(size);
  std::iota(values.begin(), values.end(), first);
  return values;
}

constexpr double kLargeLoss = 1e9;  // it does not limit the rate

}  // namespace

TEST_CASE("own layers take their part of a gradient, and the fleet votes on the rest",
          "[agent][trainer]") {
  OwnLayers own(mixed_model(), 0.5, 0.5);
  const std::vector<float> x = counted_from(0, 19);
  const auto first = own.complete(x);
  CHECK(std::vector<float>(first.begin(), first.end()) == x);

  // Over the 4 + 6 + 3 parameters that the board trains.
  std::vector<float> gradient = counted_from(100, 13);
  const auto shared = own.take_gradient(gradient, kLargeLoss);
  CHECK(std::vector<float>(shared.begin(), shared.end()) ==
        std::vector<float>{100, 101, 102, 103, 110, 111, 112});
  std::vector<float> moved = x;
  own.put(moved);
  for (std::size_t i = 0; i < x.size(); ++i)
    CHECK(moved[i] == (i >= 4 && i < 10 ? x[i] - 0.5F * (100 + static_cast<float>(i)) : x[i]));

  // The second time with momentum: 0.5 * g + g.
  gradient = counted_from(100, 13);
  own.take_gradient(gradient, kLargeLoss);
  own.put(moved);
  CHECK(moved[4] == x[4] - 0.5F * 104 - 0.5F * 156);
}

TEST_CASE("a local layer behind a wide one learns a regression with the default rate",
          "[agent][trainer]") {
  Job job = test::small_job();
  LayerSpec relu;
  relu.kind = LayerKind::Relu;
  job.model.input = {2};
  job.model.layers = {dense(GENERATE(8U, 2048U)), relu, dense(1, false, true)};
  job.model.loss = LossKind::MeanSquaredError;
  job.model.outputs = 1;
  job.training = {};
  std::vector<float> features, targets;
  for (int u = 0; u < 20; ++u)
    for (int v = 0; v < 20; ++v) {
      features.insert(features.end(), {static_cast<float>(u), static_cast<float>(v)});
      targets.push_back(static_cast<float>(u - v) / 8);  // the variance is about 1
    }
  auto learner = Learner::create(job, "ada", Dataset({2}, features, {}, targets));
  REQUIRE(learner);
  learner->set_normalisation(normalisation_from(learner->summary()));
  std::vector<float> x = learner->initial_parameters();
  CHECK_FALSE(learner->put_own_layers(x));
  for (std::uint64_t round = 0; round < 150; ++round) learner->learn(RoundId{round}, x);
  CHECK(learner->learn(RoundId{150}, x).loss < 0.05);
}

TEST_CASE("a board learns its own last layer while the others stay as they are",
          "[agent][trainer]") {
  for (const std::size_t local_steps : {1U, 5U}) {
    Job job = test::small_job();
    LayerSpec tanh;
    tanh.kind = LayerKind::Tanh;
    job.model.layers = {dense(7), tanh, dense(test::kSmallClasses, false, true)};
    job.evaluate.holdout = 0.2;
    if (local_steps > 1) job.feedback = FeedbackKind::Rotated;
    job.training.local_steps = local_steps;
    auto learner = Learner::create(
        job, "ada", test::make_blobs(600, test::kSmallFeatures, test::kSmallClasses, 1));
    REQUIRE(learner);
    learner->set_normalisation(normalisation_from(learner->summary()));
    CHECK(learner->dimension() == 7 * test::kSmallFeatures + 7);
    const std::vector<float> x = learner->initial_parameters();
    const auto accuracy = [&] {
      const HoldoutSums sums = learner->measure(x, 0);
      return static_cast<double>(sums.correct) / static_cast<double>(sums.samples);
    };
    const double before = accuracy();
    for (std::uint64_t round = 0; round < 200; ++round) {
      const Contribution& c = learner->learn(RoundId{round}, x);
      REQUIRE(c.finite);
      REQUIRE(c.signs.signs.dimension() == vote_dimension(job, learner->dimension()));
    }
    CHECK(before < 0.7);
    CHECK(accuracy() > 0.9);

    // Stored with the board's model, the layer is there again after a restart.
    std::vector<float> stored = x;
    learner->put_own_layers(stored);
    const double trained = accuracy();
    learner->restore_own_layers(x);
    CHECK(accuracy() == before);
    learner->restore_own_layers(stored);
    CHECK(accuracy() == trained);
  }
}

}  // namespace signet
