#include "core/base/margins.hpp"

#include <cmath>

#include "tests/support/catch.hpp"

namespace signet::margins_test {

ModelScore balanced(double accuracy, double mean_recall) {
  return {.accuracy = accuracy, .balanced_accuracy = mean_recall};
}

Mistakes wrong_of(double samples, double wrong) {
  return {.classes = {{samples, wrong}}};
}

/// Of 10,000 normal rows and four faults.
Mistakes of_pump(double false_alarms, double missed, bool is_balanced) {
  return {.classes = {{10'000, false_alarms}, {0, 0}, {4, missed}}, .is_balanced = is_balanced};
}

TEST_CASE("a lead by chance or of a hundredth of the error is negligible", "[core][base]") {
  CHECK(has_hardly_more_mistakes(wrong_of(140, 2), wrong_of(140, 0)));
  CHECK_FALSE(has_hardly_more_mistakes(wrong_of(140, 3), wrong_of(140, 0)));
  CHECK(has_hardly_more_mistakes(wrong_of(10'000, 3029), wrong_of(10'000, 3000)));
  CHECK_FALSE(has_hardly_more_mistakes(wrong_of(10'000, 3031), wrong_of(10'000, 3000)));
  CHECK_FALSE(has_hardly_more_mistakes(of_pump(100, 0, true), of_pump(0, 0, true)));
  CHECK(is_lead_negligible({{}, 0.991, 0.991}, {{}, 1, 1}));
  CHECK_FALSE(is_lead_negligible({{}, 0.989, 0.989}, {{}, 1, 1}));
  CHECK(is_lead_negligible({{}, 0.991 * 0.991, 0.8}, {{}, 1, 0.8}));
  CHECK_FALSE(is_lead_negligible({{}, 0.989 * 0.989, 0.8}, {{}, 1, 0.8}));
  CHECK_FALSE(is_lead_negligible({{}, 1}, {{}, NAN}));
}

TEST_CASE("one mistake in a thousand of each class and two more do no harm", "[core][base]") {
  const bool is_balanced = GENERATE(false, true);
  const auto does_harm = [&](double false_alarms, double missed) {
    return has_many_more_mistakes(of_pump(false_alarms, missed, is_balanced),
                                  of_pump(0, 0, is_balanced));
  };
  CHECK_FALSE(does_harm(12, 0));
  CHECK(does_harm(13, 0));
  CHECK_FALSE(does_harm(10, 2));
  CHECK(does_harm(11, 2));
  CHECK(does_harm(0, 3));
}

TEST_CASE("a fault that both models miss excuses no false alarms", "[core][base]") {
  CHECK(has_many_more_mistakes(of_pump(1300, 1, true), of_pump(0, 1, true)));
}

TEST_CASE("many small classes share the two further mistakes", "[core][base]") {
  const Mistakes none{std::vector<ClassMistakes>(50, {2, 0}), GENERATE(false, true)};
  Mistakes some = none;
  some.classes[7].wrong = some.classes[30].wrong = 1;
  CHECK_FALSE(has_many_more_mistakes(some, none));
  some.classes[0].wrong = 1;
  CHECK(has_many_more_mistakes(some, none));
}

TEST_CASE("balanced accuracies decide if both results have one", "[core][base]") {
  const ModelScore finds = balanced(0.9, 0.8), misses = balanced(0.98, 0.5);
  CHECK(is_better(finds, misses));
  CHECK_FALSE(is_better(finds, {0.98}));
  CHECK(is_slightly_worse(misses, finds));
  CHECK_FALSE(is_clearly_worse(finds, misses, 1000));
  CHECK(is_clearly_worse({0.9}, {0.98}, 1000));
}

TEST_CASE("only a hundred samples show that a model loses to the trivial answer", "[core][base]") {
  const ModelScore trivial{.mean_error = 2};
  CHECK(is_clearly_worse({.mean_error = 3.1}, trivial, 100));
  CHECK_FALSE(is_clearly_worse({.mean_error = 2.9}, trivial, 100));
  CHECK_FALSE(is_clearly_worse({.mean_error = 30}, trivial, 99));
}

TEST_CASE("the margin for a trainer's loss holds near and below zero, in any unit",
          "[core][base]") {
  struct Case {
    double first, old, taken, declined;
  };
  const double unit = GENERATE(1e-6, 1.0, 1e6);
  for (const auto& [first, old, taken, declined] :
       {Case{1, 0.01, 0.0149, 0.0151}, Case{1, 1e-4, 1e-3, 1.2e-3}, Case{1, 1e-9, 9e-8, 2e-7},
        Case{1, 0, 0.04, 0.06}, Case{2, -0.99, -0.85, -0.83}, Case{-99, -100, -95.1, -94.9}}) {
    CAPTURE(old, unit);
    CHECK_FALSE(is_much_higher_loss(taken * unit, old * unit, first * unit));
    CHECK(is_much_higher_loss(declined * unit, old * unit, first * unit));
    CHECK(is_much_higher_loss(NAN, old * unit, first * unit));
  }
  CHECK(is_much_higher_loss(1.6 * unit, unit, std::nullopt));
}

TEST_CASE("the margin between two nights holds near and below zero, in any unit", "[core][base]") {
  struct Case {
    double first, good, usual, worse;
  };
  const double unit = GENERATE(1e-6, 1.0, 1e6);
  for (const auto& [first, good, usual, worse] :
       {Case{1, 0.1, 0.39, 0.41}, Case{1, 1e-5, 0.019, 0.021}, Case{1, 0, 0.24, 0.26},
        Case{2, -2, -1.1, -0.9}}) {
    CAPTURE(good, unit);
    CHECK_FALSE(is_far_higher_loss(usual * unit, good * unit, first * unit));
    CHECK(is_far_higher_loss(worse * unit, good * unit, first * unit));
  }
  CHECK_FALSE(is_far_higher_loss(5, -1, std::nullopt));
  CHECK_FALSE(is_far_higher(5, 0));
}

TEST_CASE("a night without mistakes does not make a few of them far more", "[core][base]") {
  const auto wrong = [](double count) { return Mistakes{.classes = {{200, count}}}; };
  CHECK_FALSE(has_far_more_mistakes(wrong(10), 0));
  CHECK(has_far_more_mistakes(wrong(12), 0));
  CHECK_FALSE(has_far_more_mistakes(wrong(42), 0.05));
  CHECK(has_far_more_mistakes(wrong(44), 0.05));
}

TEST_CASE("an error that is no number exceeds each margin", "[core][base]") {
  for (const auto exceeds : {is_much_higher, is_higher, is_slightly_higher}) {
    CHECK(exceeds(NAN, 1));
    CHECK_FALSE(exceeds(1.04, 1));
    CHECK_FALSE(exceeds(-1, -1));
  }
}

}  // namespace signet::margins_test
