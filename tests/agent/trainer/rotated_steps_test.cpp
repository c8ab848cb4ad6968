#include <cmath>
#include <limits>
#include <tuple>

#include "agent/trainer/learner.hpp"
#include "core/base/cause.hpp"
#include "core/base/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet::rotated_steps_test {

constexpr std::size_t kRows = 160;

/// `change` may alter the first feature of each row.
template <typename Change>
Learner learner_of(Change change, Normalise normalise = Normalise::Feature) {
  Job job = test::small_job();
  job.feedback = FeedbackKind::Rotated;
  job.normalise = normalise;
  Rng rng(1);
  std::vector<float> features(kRows * test::kSmallFeatures);
  for (float& value : features) value = rng.uniform() - 0.5F;
  std::vector<std::int32_t> labels(kRows);
  for (std::size_t row = 0; row < kRows; ++row) {
    labels[row] = static_cast<std::int32_t>(row % test::kSmallClasses);
    change(row, features[row * test::kSmallFeatures]);
  }
  auto learner = Learner::create(job, "ada", Dataset({test::kSmallFeatures}, features, labels, {}));
  REQUIRE(learner);
  learner->set_normalisation(
      {std::vector(test::kSmallFeatures, 0.0F), std::vector(test::kSmallFeatures, 0.3F)});
  learner->use_terms({.step = 0.01F, .by_tensor = true}, AgentId{1});
  return std::move(*learner);
}

const Contribution& first_vote(Learner& learner) {
  return learner.learn(RoundId{0}, learner.initial_parameters());
}

TEST_CASE("a rotated vote takes ten batches", "[trainer]") {
  Learner learner = learner_of([](std::size_t, float&) {});
  const Contribution& vote = first_vote(learner);
  REQUIRE(vote.finite);
  CHECK(vote.samples == 160);
  CHECK(vote.skipped_steps == 0);
  CHECK(vote.signs.signs.dimension() == 32);
  CHECK(vote.pattern != 0);
}

TEST_CASE("a local step that is not finite is skipped, and the vote is made of the others",
          "[trainer]") {
  constexpr float kHuge = std::numeric_limits<float>::max();
  // The ten batches draw each row once.
  Learner one = learner_of([](std::size_t row, float& value) { value = row == 7 ? kHuge : value; });
  const Contribution& vote = first_vote(one);
  REQUIRE(vote.finite);
  CHECK(vote.skipped_steps == 1);
  CHECK(vote.reason == "loss or gradient is not finite");
  CHECK(std::isfinite(vote.loss + vote.local));
  CHECK_FALSE(vote.far_off);

  Learner all = learner_of([](std::size_t, float& value) { value = kHuge; });
  const Contribution& none = first_vote(all);
  CHECK_FALSE(none.finite);
  CHECK(none.cause == Cause::LossNotFinite);
}

TEST_CASE("a board whose normalised inputs are far off says so in its rotated vote", "[trainer]") {
  const auto stuck = [](std::size_t, float& value) { value = 30; };
  Learner normalised = learner_of(stuck), raw = learner_of(stuck, Normalise::None);
  CHECK(first_vote(normalised).pattern == 0);
  CHECK(first_vote(raw).pattern != 0);
}

TEST_CASE("interrupted local steps go on where they were, and give the same vote", "[trainer]") {
  Learner steady = learner_of([](std::size_t, float&) {});
  const Contribution& wanted = first_vote(steady);
  Learner hot = learner_of([](std::size_t, float&) {});
  int asked = 0;
  hot.interrupt_by([&] { return ++asked % 4 == 0; });
  for (int pause = 0; pause < 3; ++pause) REQUIRE(first_vote(hot).retry);
  const Contribution& vote = first_vote(hot);
  CHECK(asked == 13);
  REQUIRE((vote.finite && !vote.retry));
  CHECK(vote.signs.signs == wanted.signs.signs);
  CHECK(std::tie(vote.local, vote.loss) == std::tie(wanted.local, wanted.loss));
}

TEST_CASE("interrupted local steps begin anew in another round or at other parameters",
          "[trainer]") {
  const bool is_same_round = GENERATE(true, false);
  Learner steady = learner_of([](std::size_t, float&) {});
  std::vector<float> parameters = steady.initial_parameters();
  if (is_same_round) parameters[3] += 1;
  const RoundId round{is_same_round ? 0U : 1U};
  Learner hot = learner_of([](std::size_t, float&) {});
  int asked = 0;
  hot.interrupt_by([&] { return ++asked == 4; });
  REQUIRE(first_vote(hot).retry);
  CHECK(hot.learn(round, parameters).local == steady.learn(round, parameters).local);
  CHECK(asked == 14);
}

}  // namespace signet::rotated_steps_test
