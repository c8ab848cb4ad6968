// Votes do not depend on how many threads compute them.
#include <chrono>
#include <memory>
#include <thread>
#include <utility>
#include <vector>

#include "agent/trainer/batch_gradient.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/cause.hpp"
#include "core/base/random.hpp"
#include "core/optim/replica.hpp"
#include "core/platform/threads/team.hpp"
#include "tests/core/data/memory_file.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace threads_test {

constexpr std::size_t kSide = 12, kSamples = 90, kBatch = 50, kParts = 7;

/// A convolution with dropout, on batches that no number of threads divides.
Job pictures_job() {
  Job job;
  job.model.input = {1, kSide, kSide};
  job.model.outputs = 3;
  LayerSpec conv, relu, pool, flatten, dropout, dense;
  conv.kind = LayerKind::Conv2d;
  conv.channels = 5;
  conv.kernel = 3;
  relu.kind = LayerKind::Relu;
  pool.kind = LayerKind::MaxPool;
  pool.kernel = 2;
  flatten.kind = LayerKind::Flatten;
  dropout.kind = LayerKind::Dropout;
  dropout.rate = 0.3;
  dense.units = 3;
  job.model.layers = {conv, relu, pool, flatten, dropout, dense};
  job.training.batch = kBatch;
  job.training.micro_batches = kParts;
  job.training.momentum = 0.9;
  job.rate.smoothness = BySecant{};
  return job;
}

Dataset pictures() {
  Rng rng(4);
  std::vector<std::uint8_t> pixels(kSamples * kSide * kSide);
  for (auto& pixel : pixels) pixel = static_cast<std::uint8_t>(rng.below(256));
  std::vector<std::int32_t> labels(kSamples);
  for (auto& label : labels) label = static_cast<std::int32_t>(rng.below(3));
  return {{1, kSide, kSide}, std::move(pixels), std::move(labels), {}};
}

SideBySide threads(std::size_t count) {
  const auto team = std::make_shared<Team>(count);
  return {count, [team](std::size_t tasks, const Team::Step& compute, const Team::Step& merge) {
            // Long enough that threads are woken for the next vote.
            team->run(
                tasks,
                [&](std::size_t task, std::size_t thread) {
                  compute(task, thread);
                  std::this_thread::sleep_for(std::chrono::microseconds(200));
                },
                merge);
          }};
}

Learner make_learner(const Job& job, Dataset data, std::size_t count) {
  auto learner = Learner::create(job, "ada", std::move(data));
  REQUIRE(learner);
  learner->set_normalisation(normalisation_from(pictures().summarise(1)));
  if (count > 0) learner->compute_by(threads(count));
  return std::move(*learner);
}

/// The mean gradient of a round by its definition: one micro-batch after the other.
std::vector<float> mean_gradient(const Job& job, RoundId round, std::span<const float> parameters) {
  const Dataset data = pictures();
  const Normalisation normalisation = normalisation_from(data.summarise(1));
  auto network = Network::create(job.model);
  REQUIRE(network);
  Sampler sampler(Learner::sampling_seed(job), hash_text("ada"), kSamples, kBatch);
  const std::vector<std::size_t> drawn = sampler.draw(round);
  std::vector<float> sum(network->dimension()), gradient(network->dimension());
  Batch batch;
  for (std::size_t part = 0; part < kParts; ++part) {
    const std::size_t first = part * kBatch / kParts, last = (part + 1) * kBatch / kParts;
    data.gather(std::span(drawn).subspan(first, last - first), normalisation, batch);
    network->loss_and_gradient(parameters, batch.view(), 0, gradient);
    for (std::size_t i = 0; i < sum.size(); ++i) sum[i] += gradient[i];
  }
  for (float& value : sum) value *= 1.0F / static_cast<float>(kParts);
  return sum;
}

TEST_CASE("a run has the same digests with any number of threads", "[agent][trainer]") {
  const Job job = pictures_job();
  Learner none = make_learner(job, pictures(), 0);
  for (const std::size_t count : {1U, 2U, 3U, 16U}) {
    INFO(count << " threads");
    Learner some = make_learner(job, pictures(), count);
    Replica replica(none.initial_parameters(), RoundId{0});
    for (RoundId round{0}; round.value < 25; round = round.next()) {
      const Contribution& expected = none.learn(round, replica.parameters());
      const Contribution& found = some.learn(round, replica.parameters());
      REQUIRE(expected.finite);
      CHECK(found.signs.signs == expected.signs.signs);
      CHECK(found.loss == expected.loss);
      CHECK(found.local == expected.local);
      CHECK(found.cross == expected.cross);
      CHECK(found.curvature == expected.curvature);
      CHECK(found.curvature.has_value() == (round.value % kSecantEvery == 1));
      replica.apply(0.01F, expected.signs.signs, {});
    }
    none = make_learner(job, pictures(), 0);
  }
}

TEST_CASE("local steps have the same result with any number of threads", "[agent][trainer]") {
  Job job = pictures_job();
  job.rate.smoothness = RateSpec{}.smoothness;
  job.training.local_steps = 3;
  job.feedback = FeedbackKind::Rotated;
  for (const std::size_t count : {1U, 2U, 16U}) {
    INFO(count << " threads");
    Learner none = make_learner(job, pictures(), 0), some = make_learner(job, pictures(), count);
    for (Learner* learner : {&none, &some}) learner->use_terms({.step = 0.01F}, AgentId{1});
    const std::vector<float> x = none.initial_parameters();
    for (RoundId round{0}; round.value < 5; round = round.next()) {
      const Contribution& expected = none.learn(round, x);
      const Contribution& found = some.learn(round, x);
      REQUIRE(expected.finite);
      CHECK(found.signs.signs == expected.signs.signs);
      CHECK(found.loss == expected.loss);
      CHECK(found.local == expected.local);
    }
  }
}

TEST_CASE("a local step follows the gradient of its whole batch", "[agent][trainer]") {
  Job job = pictures_job();
  std::erase_if(job.model.layers, [](const LayerSpec& l) { return l.kind == LayerKind::Dropout; });
  const Dataset data = pictures();
  const Normalisation normalisation = normalisation_from(data.summarise(1));
  auto whole = Workspace::create(job.model), parts = Workspace::create(job.model);
  REQUIRE((whole && parts));
  parts->grow(3, job.model);
  Sampler sampler(1, 2, kSamples, kBatch);
  const std::span<const std::size_t> drawn = sampler.draw(RoundId{0});
  const std::vector<float> x = whole->network.initial_parameters(1);
  const SideBySide alone, three = threads(3);
  BatchGradient at_once(data, normalisation, 1, *whole, alone),
      in_parts(data, normalisation, kParts, *parts, three);
  const StepGradient a = at_once.compute(drawn, x, 0), b = in_parts.compute(drawn, x, 0);
  CHECK(b.loss == Approx(a.loss).epsilon(1e-5));
  for (std::size_t i = 0; i < x.size(); ++i)
    CHECK(b.scale * double{b.values[i]} ==
          Approx(a.scale * double{a.values[i]}).epsilon(1e-3).margin(1e-6));
}

TEST_CASE("threads add micro-batches in the order in which they were drawn", "[agent][trainer]") {
  Job job = pictures_job();
  std::erase_if(job.model.layers, [](const LayerSpec& l) { return l.kind == LayerKind::Dropout; });
  job.training.momentum = 0;
  Learner learner = make_learner(job, pictures(), 3);
  const std::vector<float> x = learner.initial_parameters();
  for (RoundId round{0}; round.value < 10; round = round.next()) {
    const std::vector<float> mean = mean_gradient(job, round, x);
    const Contribution& c = learner.learn(round, x);
    for (std::size_t i = 0; i < mean.size(); ++i)
      if (mean[i] != 0) CHECK(c.signs.signs.positive(i) == (mean[i] > 0));
  }
}

TEST_CASE("a vote says which file a thread could not read", "[agent][trainer]") {
  const std::size_t steps = GENERATE(std::size_t{1}, std::size_t{3});
  const auto file = std::make_shared<test::MemoryFile>();
  Dataset data = pictures();
  REQUIRE(data.move_to_storage(test::storage_in(file, 1)));
  Job job = pictures_job();
  if (steps > 1) {
    job.feedback = FeedbackKind::Rotated;
    job.rate.smoothness = ByDimension{};
  }
  job.training.local_steps = steps;
  Learner learner = make_learner(job, std::move(data), 3);
  const std::vector<float> x = learner.initial_parameters();
  CHECK(learner.learn(RoundId{0}, x).finite);
  file->fails = true;
  const Contribution& failed = learner.learn(RoundId{1}, x);
  CHECK_FALSE(failed.finite);
  CHECK(failed.reason == "the data cannot be read: the disk fails");
  CHECK(failed.cause == Cause::BatchUnreadable);
  file->fails = false;
  CHECK(learner.learn(RoundId{2}, x).finite);
}

}  // namespace threads_test
}  // namespace signet
