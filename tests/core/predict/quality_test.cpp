#include <cmath>

#include "core/predict/evaluation/verdict.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace quality_test {

/// A model on 900 samples of "ok", 90 of "worn" and 10 of "broken".
Quality of_counts(const std::vector<ClassCounts>& counts) {
  const std::vector<std::string> names{"ok", "worn", "broken", "unused"};
  Quality quality;
  quality.samples = 1000;
  quality.score.accuracy =
      static_cast<double>(counts[0].correct + counts[1].correct + counts[2].correct) / 1000;
  add_classes(counts, names, quality);
  add_warnings(quality);
  return quality;
}

bool warns(const Quality& quality, const char* words) {
  return quality.warnings.size() == 1 && quality.warnings[0].find(words) != std::string::npos;
}

TEST_CASE("a warning says which model fails on which boards", "[core][predict]") {
  const auto says = [](BoardVerdicts shared, BoardVerdicts adapted, const char* words) {
    Quality quality;
    quality.score.mean_error = 1;
    quality.trivial.mean_error = 2;
    quality.by_board = shared;
    quality.adapted_by_board = adapted;
    quality.adapted_boards = adapted.judged;
    add_warnings(quality);
    return warns(quality, words);
  };
  CHECK(
      says({1, 1}, {1, 0}, "adapted model does not clearly beat the trivial answer on its board."));
  CHECK(says({3, 0}, {}, "The model does not clearly beat the trivial answer on any single board"));
  CHECK(says({3, 1}, {}, "The model clearly beats the trivial answer on only 1 of 3 boards"));
}

TEST_CASE("a classifier is compared with the most frequent class", "[core][predict]") {
  const Quality good = of_counts({{900, 910, 890}, {90, 90, 72}, {10, 0, 0}, {}});
  CHECK(good.trivial_answer == "always 'ok'");
  CHECK(good.trivial.accuracy == 0.9);
  CHECK(good.classes == 3);
  REQUIRE(good.rare_classes.size() == 2);
  CHECK(good.rare_classes[0].name == "broken");
  CHECK_FALSE(good.rare_classes[0].precision);
  CHECK(good.rare_classes[1].recall == 0.8);
  CHECK(good.rare_classes[1].precision == 0.8);
  CHECK(good.warnings.empty());
  CHECK(warns(of_counts({{900, 1000, 900}, {90, 0, 0}, {10, 0, 0}}),
              "no better than the trivial answer (always 'ok')"));
  CHECK(warns(of_counts({{900, 760, 750}, {90, 200, 80}, {10, 40, 9}}), "finds rare classes"));
  CHECK(of_counts({{1000, 1000, 1000}, {}, {}}).warnings.empty());
}

TEST_CASE("a loss is compared with the trivial one, and with that of the start",
          "[core][predict]") {
  const auto judged = [](double loss, std::optional<double> trivial, std::optional<double> start) {
    Quality quality;
    quality.score.loss = loss;
    quality.trivial.loss = trivial;
    quality.start.loss = start;
    add_warnings(quality);
    return quality;
  };
  CHECK(judged(1.04, 2, 1).warnings.empty());
  CHECK(judged(-0.96, {}, -1).warnings.empty());
  CHECK(warns(judged(-0.94, {}, -1), "worse than before training"));
  CHECK(judged(1, 0, {}).warnings.empty());
  CHECK(judged(NAN, {}, {}).warnings.empty());
  CHECK(warns(judged(1.06, 2, 1), "worse than before training"));
  CHECK(warns(judged(2, 2, {}), "no better than the trivial answer"));
  CHECK(warns(judged(NAN, 2, {}), "no better than the trivial answer"));
}

TEST_CASE("a lead that may be chance is not called better", "[core][predict]") {
  const auto with_hits = [](std::uint64_t hits) {
    return of_counts({{500, 500, hits}, {500, 500, hits}, {}});
  };
  // The standard error of 1000 guesses is 1.58 points.
  CHECK(verdict_of(with_hits(250)) == Verdict::NoBetter);
  CHECK(verdict_of(with_hits(262)) == Verdict::HardlyBetter);
  CHECK(warns(with_hits(262), "hardly better than the trivial answer (always 'ok')"));
  CHECK(verdict_of(with_hits(264)) == Verdict::Better);
  CHECK(verdict_of(with_hits(276), Margin::BestOfMany) == Verdict::HardlyBetter);
  CHECK(verdict_of(with_hits(277), Margin::BestOfMany) == Verdict::Better);
  CHECK(is_useful(with_hits(264), Margin::Usual));
  CHECK_FALSE(is_useful(with_hits(264), Margin::BestOfMany));
  CHECK(verdict_of(of_counts({{900, 760, 750}, {90, 200, 80}, {10, 40, 9}})) ==
        Verdict::FindsRareClasses);
  CHECK(verdict_of(Quality()) == Verdict::Unknown);
}

TEST_CASE("a regression is judged by the mean error that is shown", "[core][predict]") {
  const auto verdict = [](double error) {
    Quality quality;
    quality.score = {.loss = 1, .mean_error = error};
    quality.trivial = {.loss = 9, .mean_error = 1};
    return verdict_of(quality);
  };
  CHECK(verdict(1.2) == Verdict::NoBetter);
  CHECK(verdict(0.99) == Verdict::HardlyBetter);
  CHECK(verdict(0.97) == Verdict::Better);
}

TEST_CASE("advice fits the curve of the evaluations", "[core][predict]") {
  const auto after = [](const std::vector<double>& losses) {
    LossCurve curve;
    for (std::size_t i = 0; i < losses.size(); ++i)
      curve.add({RoundId{100 * (i + 1)}, {.loss = losses[i]}});
    Quality quality;
    quality.targets = {"kw"};
    quality.score.loss = losses.back();
    quality.trivial.loss = 0.5;
    add_warnings(quality, curve);
    return quality;
  };
  CHECK(warns(after({4, 3, 2, 1}), "still falling: train for more rounds"));
  CHECK(warns(after({4, 2, 1, 1.1, 1.2}), "has risen since round 300: train for fewer rounds"));
  CHECK(warns(after({4, 1, 1, NAN}), "has risen since round 200"));
  for (const Quality& level : {after({4, 1, 1, 1}), after({4})}) {
    CHECK(warns(level, "Check that the inputs determine the targets"));
    CHECK_FALSE(warns(level, "rounds"));
  }
  std::vector<double> long_run(5000, 2);
  long_run[6] = 1;
  CHECK(warns(after(long_run), "has risen since round 700"));
}

}  // namespace quality_test
}  // namespace signet
