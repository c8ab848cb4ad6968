#include <functional>

#include "agent/trainer/learner.hpp"
#include "core/base/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet::batch_spread_test {

constexpr std::size_t kRows = 4000;
constexpr int kRounds = 20;

/// Gets a row's number and its first reading, and returns its class.
using Row = std::function<std::size_t(std::size_t, float&)>;

/// The number of rounds in which a board with these rows finds its batch far off.
int far_rounds(FeedbackKind rule, const Row& row_of) {
  Job job = test::small_job();
  job.feedback = rule;
  job.training.batch = 64;
  Rng rng(1);
  std::vector<float> features(kRows * test::kSmallFeatures);
  for (float& value : features) value = static_cast<float>(rng.normal());
  std::vector<std::int32_t> labels(kRows);
  for (std::size_t row = 0; row < kRows; ++row)
    labels[row] = static_cast<std::int32_t>(row_of(row, features[row * test::kSmallFeatures]));
  auto learner = Learner::create(job, "ada", Dataset({test::kSmallFeatures}, features, labels, {}));
  REQUIRE(learner);
  learner->set_normalisation(
      {std::vector(test::kSmallFeatures, 0.0F), std::vector(test::kSmallFeatures, 1.0F)});
  VoteTerms terms;
  terms.units = {100};
  learner->use_terms(terms, AgentId{1});
  int far = 0;
  for (std::uint64_t round = 0; round < kRounds; ++round)
    far += learner->learn({round}, learner->initial_parameters()).far_off ? 1 : 0;
  return far;
}

TEST_CASE("a clear fault is not far off, but a wrong unit and a stuck sensor are", "[trainer]") {
  const FeedbackKind rule = GENERATE(FeedbackKind::Carry, FeedbackKind::Rotated);
  const auto normal_classes = GENERATE(std::size_t{1}, std::size_t{2});
  const auto with_fault = [&](std::size_t row, float& value) {
    if (row < 20) value = -500;
    return row < 20 ? 2 : row % normal_classes;
  };
  CHECK(far_rounds(rule, with_fault) == 0);
  CHECK(far_rounds(rule, [&](std::size_t row, float& value) {
          value *= 1000;
          return with_fault(row, value);
        }) == kRounds);
  CHECK(far_rounds(rule, [&](std::size_t row, float& value) {
          if (row % 10 < 3) value = 500;
          return with_fault(row, value);
        }) == kRounds);
}

}  // namespace signet::batch_spread_test
