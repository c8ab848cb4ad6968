#include "agent/model/comparison.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "agent/model/decision.hpp"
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
  CHECK(errors_of(card, identity, data, {card, true}).mistakes.share() == Approx(1.0 / 3));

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

TEST_CASE("a model is not blamed for a class that the other one lacks", "[agent][comparison]") {
  ModelCard card = card_of(LossKind::SoftmaxCrossEntropy), other = card;
  card.class_names = {"normal", "clog"};
  other.class_names = {"clog", "normal"};
  CHECK_FALSE(common_classes(card, other));
  other.class_names = {"dry", "normal"};
  const ComparedClasses common = common_classes(card, other);
  CHECK(common == ComparedClasses(std::vector<std::string>{"normal"}));
  const Dataset data({2}, std::vector<float>{0, 1}, {0}, {},
                     {.columns = {"u", "v"}, .classes = {"normal"}});
  const std::vector<float> identity{1, 0, 0, 1, 0, 0};
  CHECK(errors_of(card, identity, data, {card}).mean() == 1);
  CHECK(errors_of(card, identity, data, {card, false, common}).mean() == 0);
}

Decision decision_on(const Comparison& held_out) {
  return decide({.has_rival = true, .compared = held_out, .samples = 1, .old_samples = 1000});
}

TEST_CASE("a board takes a model unless its error is over half higher", "[agent][decision]") {
  const std::size_t samples = GENERATE(20U, 10'000U);
  CHECK(decision_on({samples, 0.29, 0.2}) == Decision::Take);
  CHECK(decision_on({samples, 0.31, 0.2}) == Decision::DeclineWorse);
  CHECK(decision_on({samples, HUGE_VAL, HUGE_VAL}) == Decision::DeclineWorse);
}

Decision decision_on(const Mistakes& mistakes, const Mistakes& old) {
  return decision_on({.samples = 100, .mistakes = mistakes, .old_mistakes = old});
}

TEST_CASE("a classifier may make two further mistakes", "[agent][decision]") {
  const auto wrong = [](double count) { return Mistakes{.classes = {{100, count}}}; };
  CHECK(decision_on(wrong(2), wrong(0)) == Decision::Take);
  CHECK(decision_on(wrong(3), wrong(0)) == Decision::DeclineWorse);
  CHECK(decision_on(wrong(7), wrong(4)) == Decision::Take);
  CHECK(decision_on(wrong(9), wrong(4)) == Decision::DeclineWorse);
}

TEST_CASE("a board forgives five further mistakes in a thousand", "[agent][decision]") {
  const auto wrong = [](double count) { return Mistakes{.classes = {{10'000, count}}}; };
  CHECK(decision_on(wrong(52), wrong(0)) == Decision::Take);
  CHECK(decision_on(wrong(53), wrong(0)) == Decision::DeclineWorse);
}

TEST_CASE("with balanced classes, each mistake has the weight of its class", "[agent][decision]") {
  const ModelCard card = card_of(LossKind::SoftmaxCrossEntropy);
  // The model answers 1 if v exceeds u. Of 5 samples of class 1, it misses `missed`.
  const auto errors_with = [&](std::size_t missed, std::size_t false_alarms = 0) {
    std::vector<float> values;
    std::vector<std::int32_t> labels;
    for (std::size_t i = 0; i < 100; ++i) {
      values.insert(values.end(), {0, i < 5 + false_alarms && i >= missed ? 1.0F : -1.0F});
      labels.push_back(i < 5 ? 1 : 0);
    }
    return errors_of(card, {1, 0, 0, 1, 0, 0}, Dataset({2}, values, labels, {}), {card, true});
  };
  const SampleErrors two = errors_with(2), three = errors_with(3);
  CHECK(two.score.accuracy.value_or(0) == Approx(0.98));
  CHECK(two.score.balanced_accuracy.value_or(0) == Approx(0.8));
  const Mistakes none = errors_with(0).mistakes;
  CHECK(decision_on(two.mistakes, none) == Decision::Take);
  CHECK(decision_on(three.mistakes, none) == Decision::DeclineWorse);
  CHECK(decision_on(errors_with(0, 2).mistakes, none) == Decision::Take);
  CHECK(decision_on(errors_with(0, 3).mistakes, none) == Decision::DeclineWorse);
}

TEST_CASE("with periods, a board declines only alarms in over a fifth of its normal samples",
          "[agent][decision]") {
  const auto decision = [](double share, double old_share) {
    return decide({.has_rival = true, .compared = {5000, share, old_share}, .has_periods = true});
  };
  CHECK(decision(0.075, 0) == Decision::Take);
  CHECK(decision(0.2, 0) == Decision::Take);
  CHECK(decision(0.21, 0) == Decision::DeclineWorse);
  CHECK(decision(0.44, 0.3) == Decision::Take);
  CHECK(decision(0.46, 0.3) == Decision::DeclineWorse);
}

TEST_CASE("with periods, models are compared on up to 20,000 normal samples",
          "[agent][comparison]") {
  const std::size_t count = GENERATE(1010U, 90'000U);
  std::vector<std::int32_t> labels(count);
  for (std::size_t i = 0; i < count; i += 2) labels[i] = 1;
  const Dataset data({1}, std::vector<float>(count), labels, {}, {.classes = {"fine", "worn"}});
  DataSpec spec;
  spec.normal_class = "fine";
  const auto samples = normal_samples_to_compare(data, spec);
  CHECK(samples.size() == (count == 1010 ? 500 : 20'000));
  CHECK(std::ranges::all_of(samples, [](std::size_t i) { return i % 2 == 1; }));
  CHECK(samples.back() > count - 20);
}

TEST_CASE("a board keeps its model after a much worse night, even if the new one is better",
          "[agent][decision]") {
  const auto decision = [](double error, double old_error) {
    return decide({.has_rival = true,
                   .compared = {100, error, old_error},
                   .good_night = 1,
                   .tonight = error});
  };
  CHECK(decision(3.9, 3.9) == Decision::Take);
  CHECK(decision(4.1, 4.1) == Decision::DeclineWorseNight);
  CHECK(decision(9.1, 10) == Decision::DeclineWorseNight);
  CHECK(decision(4.1, 10) == Decision::DeclineWorseNight);
  CHECK(decision(16, 10) == Decision::DeclineWorse);
}

TEST_CASE("a hold lasts until the old model is right again", "[agent][decision]") {
  const auto decision = [](double old_error, bool is_holding) {
    return decide({.has_rival = true,
                   .compared = {100, 1, old_error},
                   .good_night = 1,
                   .tonight = 1,
                   .is_holding = is_holding});
  };
  CHECK(decision(10, false) == Decision::Take);
  CHECK(decision(10, true) == Decision::DeclineWorseNight);
  CHECK(decision(3.9, true) == Decision::Take);
}

TEST_CASE("a bad model on good rows is no worse night", "[agent][decision]") {
  const auto blames_rows = [](double error, double old_error) {
    return is_worse_night({.has_rival = true,
                           .compared = {100, error / 7, old_error / 7},
                           .good_night = 1,
                           .tonight = error});
  };
  CHECK_FALSE(blames_rows(16, 1.1));
  CHECK_FALSE(blames_rows(16, 3.9));
  CHECK(blames_rows(16, 4.1));
  CHECK(blames_rows(4.1, 3));
}

TEST_CASE("only a board that cannot compare follows the others", "[agent][decision]") {
  const auto [review, expected] = GENERATE(
      std::pair(OfferReview::None, Decision::Take), std::pair(OfferReview::Passed, Decision::Take),
      std::pair(OfferReview::Open, Decision::WaitForOthers),
      std::pair(OfferReview::Declined, Decision::DeclineLikeOthers));
  CHECK(decide({.review = review}) == expected);
  CHECK(decide({.has_rival = true, .compared = {19, 1, 1}, .review = review}) == expected);
  CHECK(decide({.has_rival = true, .compared = {20, 1, 1}, .review = review}) == Decision::Take);
  CHECK(decide({.forced = true, .review = review}) == Decision::Take);
}

TEST_CASE("without a comparison, a model needs half of the old one's samples",
          "[agent][decision]") {
  Evidence evidence{.has_rival = true, .compared = {19, 9, 1}, .samples = 500, .old_samples = 1000};
  CHECK(decide(evidence) == Decision::Take);
  evidence.samples = 499;
  CHECK(decide(evidence) == Decision::DeclineFewSamples);
  Evidence useless = evidence;
  useless.old_is_useless = true;
  CHECK(decide(useless) == Decision::Take);
  (GENERATE(false, true) ? evidence.samples : evidence.old_samples).reset();
  CHECK(decide(evidence) == Decision::Take);
}

TEST_CASE("the first rule that applies decides", "[agent][decision]") {
  Evidence evidence{.has_rival = true, .compared = {20, 9, 1}};
  CHECK(decide(evidence) == Decision::DeclineWorse);
  evidence.has_rival = false;
  CHECK(decide(evidence) == Decision::Take);
  evidence.needs_data = true;
  CHECK(decide(evidence) == Decision::Wait);
  evidence.may_be_noise = true;
  CHECK(decide(evidence) == Decision::DeclineNoise);
  evidence.forced = true;
  CHECK(decide(evidence) == Decision::Take);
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
