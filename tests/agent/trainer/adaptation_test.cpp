#include "agent/trainer/adaptation.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "agent/trainer/batch_source.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/random.hpp"
#include "core/data/sampler.hpp"
#include "core/model/network.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace adaptation_test {

LayerSpec layer_of(std::size_t units, bool trainable = true, bool local = false) {
  LayerSpec layer;
  layer.units = units;
  layer.trainable = trainable;
  layer.local = local;
  return layer;
}

/// y = w x + b, with the parameters {w, b}.
Job line_job() {
  Job job;
  job.name = "line";
  job.data.format = "csv";
  job.model.input = {1};
  job.model.layers = {layer_of(1)};
  job.model.loss = LossKind::MeanSquaredError;
  job.model.outputs = 1;
  job.training.adapt = true;
  return job;
}

Job class_job(std::size_t outputs) {
  Job job = line_job();
  job.model.layers = {layer_of(outputs)};
  job.model.loss = LossKind::SoftmaxCrossEntropy;
  job.model.outputs = job.data.classes = outputs;
  return job;
}

std::vector<float> inputs_of(std::size_t samples, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> x(samples);
  for (float& value : x) value = static_cast<float>(rng.below(200'001)) / 100'000 - 1;
  return x;
}

Dataset on_line(const std::vector<float>& x, float w, float b) {
  std::vector<float> y = x;
  for (float& value : y) value = w * value + b;
  return {{1}, x, {}, y};
}

/// counts[c] samples of class c, all with the input 0.
Dataset with_classes(const std::vector<std::size_t>& counts, DataNotes notes = {}) {
  std::vector<std::int32_t> labels;
  for (std::size_t c = 0; c < counts.size(); ++c)
    labels.insert(labels.end(), counts[c], static_cast<std::int32_t>(c));
  return {{1}, std::vector<float>(labels.size()), labels, {}, std::move(notes)};
}

std::vector<float> adapted(const Job& job, const std::vector<float>& shared, const Dataset& data,
                           const Normalisation& normalisation = {}) {
  auto copy = adapt(job, shared, {data, normalisation});
  INFO((copy ? "" : copy.error().message));
  REQUIRE(copy);
  return *copy;
}

std::string refusal(const Job& job, const std::vector<float>& shared, const Dataset& data,
                    const Cancelled& cancelled = {}) {
  const auto copy = adapt(job, shared, {data, Normalisation()}, cancelled);
  return copy ? "" : copy.error().message;
}

/// The recipe of docs/init.md for line_job().
std::vector<double> by_definition(const Job& job, const std::vector<float>& shared,
                                  const std::vector<float>& x, std::span<const float> y) {
  const std::size_t steps = std::min<std::size_t>(300, x.size() / 2);
  const double decay = std::min(3.0 / static_cast<double>(x.size()), 0.001);
  Sampler sampler(job.seed, 0, x.size(), 64);
  std::vector<double> p(shared.begin(), shared.end()), m(2), v(2);
  for (std::size_t step = 0; step < steps; ++step) {
    std::vector<double> g{decay * (p[0] - double{shared[0]}), decay * (p[1] - double{shared[1]})};
    for (const std::size_t i : sampler.draw(RoundId{step})) {
      const double error = p[0] * double{x[i]} + p[1] - double{y[i]};
      g[0] += 2 * error * double{x[i]} / 64;
      g[1] += 2 * error / 64;
    }
    const double t = static_cast<double>(step) + 1, done = (t - 0.5) / static_cast<double>(steps);
    const double rate = 0.001 * (done < 0.05 ? done / 0.05 : done < 0.5 ? 1 : 2 * (1 - done));
    for (std::size_t i = 0; i < 2; ++i) {
      m[i] = 0.9 * m[i] + 0.1 * g[i];
      v[i] = 0.99 * v[i] + 0.01 * g[i] * g[i];
      p[i] -= rate * m[i] / (1 - std::pow(0.9, t)) / std::sqrt(v[i] / (1 - std::pow(0.99, t)));
    }
  }
  return p;
}

TEST_CASE("a board adapts a model by the steps of the definition, with the same bits each time",
          "[agent][trainer]") {
  Job job = line_job();
  job.seed = GENERATE(1U, 2U);
  const std::vector<float> x = inputs_of(GENERATE(7U, 90U, 5000U), job.seed), shared{0.5F, 0};
  const Dataset data = on_line(x, 0.4F, 0.15F);
  const std::vector<float> copy = adapted(job, shared, data);
  const std::vector<double> expected = by_definition(job, shared, x, data.targets());
  CHECK(double{copy[0]} == Approx(expected[0]).margin(1e-5));
  CHECK(double{copy[1]} == Approx(expected[1]).margin(1e-5));
  CHECK(copy[1] > 0);
  CHECK(adapted(job, shared, data) == copy);
}

TEST_CASE("adaptation leaves frozen and local layers as they are", "[agent][trainer]") {
  Job job = line_job();
  job.model.layers = {layer_of(1), layer_of(1, false), layer_of(1, false, true), layer_of(1)};
  const std::vector<float> shared{1, 0, 1, 0, 1, 0, 1, 0};
  const std::vector<float> copy = adapted(job, shared, on_line(inputs_of(100, 1), 2, 1));
  for (std::size_t i = 0; i < shared.size(); ++i)
    CHECK((copy[i] == shared[i]) == (i >= 2 && i < 6));
}

TEST_CASE("a classifier adapts only its last layer", "[agent][trainer]") {
  Job job = class_job(2);
  job.model.layers = {layer_of(1), layer_of(2), {.kind = LayerKind::Tanh}};
  const std::vector<float> x = inputs_of(200, 1), shared{1, 0.1F, -0.2F, 0.2F, 0.3F, 0};
  std::vector<std::int32_t> labels(x.size());
  std::ranges::transform(x, labels.begin(), [](float value) { return value > 0 ? 1 : 0; });
  const Dataset data({1}, x, labels, {});
  const std::vector<float> copy = adapted(job, shared, data);
  for (std::size_t i = 0; i < shared.size(); ++i) CHECK((copy[i] == shared[i]) == (i < 2));
  job.model.layers[1] = layer_of(2, false, true);
  CHECK(refusal(job, shared, data) ==
        "a classifier adapts only its last layer, which is local or frozen");
}

TEST_CASE("a classifier adapts only with ten samples of every class", "[agent][trainer]") {
  Job job = class_job(3);
  const std::vector<float> shared(6);
  CHECK(refusal(job, shared, with_classes({10, 10, 10})).empty());
  CHECK(refusal(job, shared, with_classes({50, 9, 10})) ==
        "it has 9 samples of the class 1, and needs 10 of every class to adapt");
  job.data.class_names = {"low", "usual", "high"};
  CHECK(refusal(job, shared, with_classes({50, 50})) ==
        "it has 0 samples of the class 'high', and needs 10 of every class to adapt");
  // The third output belongs to no class of the run.
  DataNotes gathered;
  gathered.classes = {"off", "on"};
  gathered.classes_gathered = true;
  CHECK(refusal(job, shared, with_classes({10, 10}, gathered)).empty());
  CHECK(refusal(job, shared, with_classes({10, 1}, gathered)) ==
        "it has 1 sample of the class 'on', and needs 10 of every class to adapt");
}

TEST_CASE("adaptation keeps the balance of classes that the job asks for", "[agent][trainer]") {
  Job job = class_job(2);
  // With shares of 16 to 1, the best biases differ by ln 16, and by ln 4 with the balance.
  const Dataset data = with_classes({960, 60});
  const std::vector<float> shared{0, 0, 2, 0};
  const auto lead = [&] {
    const std::vector<float> copy = adapted(job, shared, data);
    return copy[2] - copy[3];
  };
  CHECK(lead() > 2.2F);
  job.training.balance_classes = true;
  CHECK(lead() < 1.8F);
}

TEST_CASE("batches repeat a very rare class, unless the job is private", "[agent][trainer]") {
  Job job = class_job(2);
  job.training.balance_classes = true;
  const Dataset data = with_classes({6400, 20});
  const BatchSource source = batch_source(job, data, {});
  CHECK(source.samples.size() == 6400 + 200);
  // Only the imbalance that the repeats leave is corrected.
  CHECK(source.class_offsets == batch_source(job, with_classes({6400, 200}), {}).class_offsets);
  job.privacy.epsilon = 1;
  CHECK(batch_source(job, data, {}).samples.empty());
}

TEST_CASE("adaptation replaces missing values as predictions do", "[agent][trainer]") {
  std::vector<float> x = inputs_of(200, 1);
  const std::vector<float> y = x;
  const Normalisation fleet{{5}, {2}};
  const auto with = [&](float value) {
    for (std::size_t i = 0; i < x.size(); i += 4) x[i] = value;
    return adapted(line_job(), {1, 0}, Dataset({1}, x, {}, y), fleet);
  };
  CHECK(with(NAN) == with(5));
}

TEST_CASE("a copy that is broken or interrupted is no result", "[agent][trainer]") {
  const std::vector<float> x = inputs_of(100, 1);
  const std::string not_finite = "the loss or gradient on the board's samples is not finite";
  CHECK(refusal(line_job(), {NAN, 0}, on_line(x, 1, 0)) == not_finite);
  CHECK(refusal(line_job(), {1, 0}, on_line(x, 1e30F, 0)) == not_finite);
  CHECK(refusal(line_job(), {1, 0}, on_line({}, 1, 0)) == "it has no samples");
  // With such large inputs, a single step is much too long.
  const Dataset large({1}, std::vector<float>{1e4F, -1e4F}, {}, {1e-3F, -1e-3F});
  CHECK(refusal(line_job(), {0, 0}, large)
            .starts_with("training on the board's samples raised the loss from "));
  int asked = 0;
  CHECK(refusal(line_job(), {1, 0}, on_line(x, 1, 1), [&] { return ++asked == 20; }) ==
        "the adaptation was interrupted");
  CHECK(asked == 20);
}

TEST_CASE("the final copy learns from held-out samples, and the evaluated one does not",
          "[agent][trainer]") {
  Job job = line_job();
  job.evaluate.holdout = 0.3;
  const std::vector<float> x = inputs_of(2000, GENERATE(1U, 2U, 3U)), shared{0, 0};
  // The shared model is exact on all other samples, so that only these can move it.
  std::vector<float> y(x.size());
  const std::vector<std::uint32_t> held = split_holdout(on_line(x, 0, 0), 0.3).held;
  for (const std::uint32_t i : held) y[i] = 0.5F;
  const Dataset data({1}, x, {}, y);
  CHECK(double{adapted(job, shared, data)[1]} == Approx(0.15).margin(0.03));

  auto learner = Learner::create(job, "ada", data);
  REQUIRE(learner);
  const HoldoutSums sums = learner->measure_adapted(shared, {});
  CHECK(sums.samples == held.size() / kGroupMin * kGroupMin);
  CHECK(sums.error_sum == 0.5 * static_cast<double>(sums.samples));
  CHECK(learner->measure_adapted(shared, [] { return true; }).samples == 0);
}

}  // namespace adaptation_test
}  // namespace signet
