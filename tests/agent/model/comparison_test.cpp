#include "agent/model/comparison.hpp"

#include <cmath>
#include <numeric>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "tests/support/catch.hpp"

namespace signet::comparison_test {

/// A dense layer from the columns u and v to two outputs.
ModelCard card_of(LossKind loss) {
  ModelCard card;
  card.data.format = "csv";
  card.model.input = {2};
  card.model.loss = loss;
  card.model.outputs = 2;
  card.model.layers.emplace_back().units = 2;
  card.feature_names = {"u", "v"};
  return card;
}

SampleErrors errors_of(const ModelCard& card, const std::vector<float>& parameters,
                       const Dataset& data, const ErrorScale& scale) {
  std::vector<std::size_t> all(data.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  auto errors = sample_errors(card, parameters, data, all, scale);
  REQUIRE(errors);
  return *std::move(errors);
}

SampleErrors wrong_classes(std::size_t samples, double share, Rng& rng) {
  SampleErrors result{{}, {.accuracy = 1 - share}};
  for (std::size_t i = 0; i < samples; ++i)
    result.errors.push_back(static_cast<double>(rng.below(1000)) < 1000 * share ? 1 : 0);
  return result;
}

TEST_CASE("columns and classes are matched by name, and a missing class is wrong",
          "[agent][comparison]") {
  ModelCard card = card_of(LossKind::SoftmaxCrossEntropy);
  card.class_names = {"more u", "more v"};
  const Dataset data({2}, std::vector<float>{0, 1, 0, 1, 1, 0, 1, 0}, {2, 2, 1, 0}, {},
                     {.columns = {"v", "u"}, .classes = {"party", "more v", "more u"}});
  const std::vector<float> identity{1, 0, 0, 1, 0, 0};
  const SampleErrors plain = errors_of(card, identity, data, {card});
  CHECK(plain.errors == std::vector<double>{0, 0, 0, 1});
  CHECK(plain.score.accuracy == 0.75);
  // The probabilities are 0.731 and 0.269.
  CHECK(plain.brier_scores.front() == Approx(2 * 0.26894 * 0.26894).epsilon(1e-3));
  CHECK(plain.brier_scores.back() ==
        Approx(1 + 0.73106 * 0.73106 + 0.26894 * 0.26894).epsilon(1e-3));
  CHECK(errors_of(card, identity, data, {card, true}).mean() == Approx(1.0 / 3));

  card.feature_names = {"u", "w"};
  CHECK_FALSE(sample_errors(card, identity, data, std::vector<std::size_t>{0}, {card}));
}

TEST_CASE("errors of models with different normalisations have one unit", "[agent][comparison]") {
  ModelCard narrow = card_of(LossKind::MeanSquaredError), wide = narrow;
  narrow.target_normalisation = {{0, 0}, {1, 2}};
  wide.target_normalisation = {{0, 0}, {10, 40}};
  const Dataset data({2}, std::vector<float>{0, 0}, {}, {3, -8});
  const std::vector<float> zero(6);
  for (const ModelCard& card : {narrow, wide}) {
    const SampleErrors errors = errors_of(card, zero, data, {narrow});
    CHECK(errors.mean() == Approx((3 + 4) / 2.0));
    CHECK(errors.score.mean_error.value_or(0) == Approx(5.5));
  }
}

TEST_CASE("one in twenty equal models is worse by chance, and clearly worse ones are found",
          "[agent][comparison]") {
  const bool paired = GENERATE(false, true);
  Rng rng(1);
  int equal = 0, worse = 0;
  for (int trial = 0; trial < 1000; ++trial) {
    const SampleErrors in_use = wrong_classes(300, 0.1, rng);
    equal += standing_of(wrong_classes(300, 0.1, rng), in_use, paired) == Standing::Worse ? 1 : 0;
    worse += standing_of(wrong_classes(300, 0.25, rng), in_use, paired) == Standing::Worse ? 1 : 0;
  }
  CHECK((equal > 30 && equal < 75));
  CHECK(worse > 990);
}

TEST_CASE("worse probabilities count only together with more wrong classes",
          "[agent][comparison]") {
  SampleErrors in_use{std::vector<double>(100), {.accuracy = 1}, std::vector<double>(100, 0.1)};
  SampleErrors offered{in_use.errors, in_use.score, std::vector<double>(100, 0.3)};
  CHECK(standing_of(offered, in_use, true) == Standing::Alike);
  offered.errors[0] = 1;
  CHECK(standing_of(offered, in_use, true) == Standing::Worse);
  in_use.brier_scores = offered.brier_scores;
  CHECK(standing_of(offered, in_use, true) == Standing::Alike);
}

TEST_CASE("broken samples do not hide that a regression is worse on the others",
          "[agent][comparison]") {
  const SampleErrors in_use{std::vector<double>(100, 1), {.mean_error = 1}};
  SampleErrors offered = in_use;
  for (std::size_t i = 0; i < 30; ++i) offered.errors[i] = i % 2 == 0 ? 0 : 2;
  CHECK(standing_of(offered, in_use, true) == Standing::Alike);
  std::fill(offered.errors.begin() + 30, offered.errors.end(), 1.05);
  CHECK(standing_of(offered, in_use, true) == Standing::Worse);
  CHECK(standing_of(offered, in_use, false) == Standing::Alike);
}

TEST_CASE("a single huge error makes a regression worse", "[agent][comparison]") {
  const SampleErrors in_use{std::vector<double>(100, 1), {.mean_error = 1}};
  SampleErrors offered = in_use;
  CHECK(standing_of(offered, in_use, true) == Standing::Alike);
  for (const double error : {1000.0, HUGE_VAL}) {
    offered.errors[7] = error;
    CHECK(standing_of(offered, in_use, true) == Standing::Worse);
  }
}

TEST_CASE("the results of runs differ by a fifth of the error", "[agent][comparison]") {
  CHECK(standing_of(ModelScore{0.88}, ModelScore{0.9}) == Standing::Alike);
  CHECK(standing_of(ModelScore{0.86}, ModelScore{0.9}) == Standing::Worse);
  CHECK(standing_of(ModelScore{0.91}, ModelScore{0.9}) == Standing::Better);
  CHECK(standing_of(ModelScore{.mean_error = 1.3}, ModelScore{.mean_error = 1}) == Standing::Worse);
  CHECK(standing_of(ModelScore{0.1}, ModelScore()) == Standing::Alike);
}

TEST_CASE("models are compared on whole groups of samples that neither job trains on",
          "[agent][comparison]") {
  std::vector<float> values(2005);
  std::iota(values.begin(), values.end(), 0.0F);
  const Dataset data({1}, values, {}, {});
  const auto samples = samples_to_compare(data, 0.1);
  CHECK(samples.size() == split_holdout(data, 0.1).held.size() / 10 * 10);
  for (const double share : {0.1, 0.3})
    CHECK(std::ranges::includes(split_holdout(data, share).held, samples));
  CHECK(samples_to_compare(data, 0).size() == 2000);
}

}  // namespace signet::comparison_test
