#include <algorithm>
#include <numeric>
#include <set>

#include "agent/trainer/learner.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {
namespace held_out_test {

constexpr std::size_t kSamples = 300;

Dataset data() {
  return test::make_blobs(kSamples, test::kSmallFeatures, test::kSmallClasses, 5);
}

Job holdout_job() {
  Job job = test::small_job();
  job.evaluate.holdout = 0.2;
  return job;
}

Learner learner_of(const Job& job) {
  auto learner = Learner::create(job, "ada", data());
  REQUIRE(learner);
  learner->set_normalisation(normalisation_from(data().summarise(test::kSmallFeatures)));
  return std::move(*learner);
}

HoldoutSums measure_all(Learner& learner, std::span<const float> parameters) {
  HoldoutSums all;
  while (true) {
    const HoldoutSums part = learner.measure(parameters, static_cast<std::size_t>(all.samples));
    if (part.samples == 0) return all;
    all.add(part);
  }
}

}  // namespace held_out_test

using held_out_test::data;
using held_out_test::holdout_job;
using held_out_test::learner_of;
using held_out_test::measure_all;

TEST_CASE("a learner judges parameters on the samples that it does not train on",
          "[agent][trainer]") {
  const Job job = holdout_job();
  Learner learner = learner_of(job);
  std::vector<std::uint32_t> held = split_holdout(data(), 0.2).held;
  held.resize(held.size() / 10 * 10);
  CHECK(learner.summary().held_out == held.size());
  CHECK(learner.summary().samples == held_out_test::kSamples);
  const std::vector<float> x = learner.initial_parameters();
  const HoldoutSums sums = measure_all(learner, x);

  // By its definition: one sample after the other.
  auto network = Network::create(job.model);
  REQUIRE(network);
  const Normalisation normalisation = normalisation_from(data().summarise(test::kSmallFeatures));
  double loss = 0;
  std::size_t correct = 0;
  std::vector<std::uint32_t> class_samples(test::kSmallClasses);
  Batch batch;
  for (const std::size_t i : held) {
    data().gather(std::span(&i, 1), normalisation, batch);
    const Judgement one = network->judge(x, batch.view());
    loss += one.loss_sum;
    correct += one.correct;
    ++class_samples[static_cast<std::size_t>(batch.labels[0])];
  }
  CHECK(sums.samples == held.size());
  CHECK(learner.measure(x, 0).samples == 10);  // a portion
  CHECK(sums.correct == correct);
  CHECK(sums.loss_sum == Approx(loss));
  CHECK(sums.class_samples == class_samples);
  CHECK(check_sums(sums));
}

TEST_CASE("results on a growing table differ by ten samples or none, also after a restart",
          "[agent][trainer]") {
  const Dataset all = data();
  std::vector<std::size_t> rows{0};
  auto running = Learner::create(holdout_job(), "ada", all.pick(rows));
  running->set_normalisation({});
  const std::vector<float> x = running->initial_parameters();
  HoldoutSums before;
  while (rows.size() < all.size()) {
    rows.push_back(rows.size());
    const bool was_only_recall = running->summary().only_recall;
    REQUIRE(running->renew(std::make_shared<const Dataset>(all.pick(rows))));
    // The first held-out result follows none.
    if (was_only_recall && !running->summary().only_recall) before = {};
    const HoldoutSums now = measure_all(*running, x);
    const auto labels = all.labels().first(rows.size());
    if (std::ranges::count(labels, labels.back()) % 10 == 0) {
      before.recall_samples = now.recall_samples;
      before.recall_correct = now.recall_correct;
    }
    CHECK((now == before || now.samples == before.samples + 10));
    for (std::size_t label = 0; label < now.recall_samples.size(); ++label) {
      const auto of_class =
          static_cast<std::uint32_t>(std::ranges::count(labels, static_cast<std::int32_t>(label)));
      CHECK(now.recall_samples[label] == std::min(of_class / 10 * 10, 50U));
    }
    auto restarted = Learner::create(holdout_job(), "ada", all.pick(rows));
    CHECK(measure_all(*restarted, x) == now);
    before = now;
  }
  CHECK(before.samples >= 40);
}

TEST_CASE("reported samples differ in many if one replaces another", "[agent][trainer]") {
  const Dataset all = data();
  ReportedSamples reported;
  std::vector<std::uint32_t> before;
  for (std::uint32_t oldest = 0; oldest < 3; ++oldest) {
    std::vector<std::uint32_t> held(100), changed;
    std::iota(held.begin(), held.end(), oldest);
    reported.choose(all, held);
    CHECK(held.size() == (oldest == 0 ? 100 : 90));
    std::ranges::set_symmetric_difference(held, before, std::back_inserter(changed));
    CHECK(changed.size() >= 10);
    before = held;
  }
}

TEST_CASE("a job without a holdout trains on all samples as before, and tells nothing of one",
          "[agent][trainer]") {
  const Job job = test::small_job();
  Learner learner = learner_of(job);
  CHECK_FALSE(learner.summary().held_out);
  CHECK(learner.measure(learner.initial_parameters(), 0).samples == 0);
}

TEST_CASE("held-out samples have no influence on a vote", "[agent][trainer]") {
  Job job = holdout_job();
  job.training.batch = 1000;  // Several passes over all of them.
  const std::vector<std::uint32_t> held = split_holdout(data(), 0.2).held;
  // The same board with other labels for what it holds out.
  const Dataset original = data();
  std::vector<std::int32_t> labels(original.labels().begin(), original.labels().end());
  for (const std::uint32_t i : held) labels[i] = (labels[i] + 1) % 3;
  const Dataset changed({test::kSmallFeatures}, std::get<std::vector<float>>(original.features()),
                        labels, {});
  Learner one = learner_of(job);
  auto other = Learner::create(job, "ada", changed);
  REQUIRE(other);
  other->set_normalisation(normalisation_from(original.summarise(test::kSmallFeatures)));
  const std::vector<float> x = one.initial_parameters();
  const Contribution& voted = one.learn(RoundId{3}, x);
  const Contribution& also = other->learn(RoundId{3}, x);
  CHECK(voted.loss == also.loss);
  CHECK(std::ranges::equal(voted.signs.signs.bytes(), also.signs.signs.bytes()));
  CHECK(measure_all(one, x).class_samples != measure_all(*other, x).class_samples);
}

TEST_CASE("parameters that are no numbers get no sample right, and an infinite loss",
          "[agent][trainer]") {
  Learner learner = learner_of(holdout_job());
  const std::vector<float> x(learner.dimension(), std::numeric_limits<float>::quiet_NaN());
  const HoldoutSums sums = measure_all(learner, x);
  CHECK(sums.correct == 0);
  CHECK(sums.loss_sum == std::numeric_limits<double>::infinity());
  CHECK(check_sums(sums));
}

}  // namespace signet
