#include "coordinator/round/evaluation/holdout_result.hpp"

#include <limits>

#include "coordinator/round/evaluation/class_recall.hpp"
#include "coordinator/round/evaluation/holdout_best.hpp"
#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace holdout_result_test {

constexpr auto kClassifies = LossKind::SoftmaxCrossEntropy;

BoardHoldout board(std::uint64_t samples, std::uint64_t correct, double loss = 1) {
  return {samples, {samples, correct, loss * static_cast<double>(samples), {}, {}, {}}};
}

double accuracy_of(const BoardHoldouts& boards) {
  return pool_holdouts(kClassifies, boards).score.accuracy.value_or(-1);
}

}  // namespace holdout_result_test

TEST_CASE("a model that fits only one of two boards does not look good", "[coordinator][round]") {
  const auto pooled = [](double other_loss) {
    BoardHoldouts boards{{"ada", holdout_result_test::board(10, 0, 0.001)},
                         {"bob", holdout_result_test::board(10, 0, other_loss)}};
    for (auto& [name, board] : boards) board.sums.trivial.loss = 1;
    return pool_holdouts(LossKind::Reconstruction, boards).score.loss.value_or(0);
  };
  CHECK(pooled(9) == Approx(4.5005));
  CHECK(pooled(1e30) == Approx(50.0005));
}

TEST_CASE("each board has its own verdict, and one with another unit is left out",
          "[coordinator][round]") {
  const auto regression = [](double error, double trivial) {
    BoardHoldout one = holdout_result_test::board(10, 0, error);
    one.sums.error_sum = 10 * error;
    one.sums.trivial = {.loss = trivial, .mean_error = trivial};
    return one;
  };
  const double size = GENERATE(90.0, 1000.0);
  const HoldoutResult result =
      pool_holdouts(LossKind::MeanAbsoluteError, BoardHoldouts{{"a", regression(0.4, 1)},
                                                               {"b", regression(0.6, 1)},
                                                               {"works", regression(size, size)}});
  CHECK(result.by_board.judged == 3);
  CHECK(result.by_board.better == 2);
  CHECK(result.by_board.half_are_better());
  CHECK(result.far_boards == std::vector<std::string>(size > 100 ? 1 : 0, "works"));
  CHECK(result.score.mean_error.value_or(0) == Approx(size > 100 ? 0.5 : 91.0 / 3));
}

TEST_CASE("boards have a mean error only if all of them send one", "[coordinator][round]") {
  const auto regression = [](double loss, std::optional<double> error) {
    BoardHoldout one = holdout_result_test::board(10, 0, loss);
    one.sums.trivial = {.loss = 9, .mean_error = error ? std::optional(3.0) : std::nullopt};
    if (error) one.sums.error_sum = 10 * *error;
    return one;
  };
  constexpr auto kind = LossKind::MeanSquaredError;
  BoardHoldouts boards{{"ada", regression(8, 1)}, {"bob", regression(4, 2)}};
  CHECK(pool_holdouts(kind, boards).score == ModelScore{.loss = 6, .mean_error = 1.5});
  CHECK(pool_holdouts(kind, boards).trivial == ModelScore{.loss = 9, .mean_error = 3});
  CHECK(find_worst_board(kind, boards).name == "bob");
  boards["eve"] = regression(6, std::nullopt);
  CHECK(pool_holdouts(kind, boards).score == ModelScore{.loss = 6});
  CHECK(pool_holdouts(kind, boards).trivial == ModelScore{.loss = 9});
  CHECK(find_worst_board(kind, boards).name == "ada");
  CHECK(find_worst_board(kind, boards).score == ModelScore{.loss = 8});
}

using holdout_result_test::accuracy_of;
using holdout_result_test::board;
using holdout_result_test::kClassifies;

TEST_CASE("boards count by the samples that they hold out", "[coordinator][round]") {
  const HoldoutResult result =
      pool_holdouts(kClassifies, {{"ada", board(100, 90, 0.5)}, {"bob", board(150, 60, 1)}});
  CHECK(result.boards == 2);
  CHECK(result.weight == 250);
  CHECK(result.score.accuracy.value_or(-1) == Approx(0.6));
  CHECK(result.score.loss.value_or(-1) == Approx(0.8));
}

TEST_CASE("a board changes the accuracy by its limited share, for any claimed number of samples",
          "[coordinator][round]") {
  for (const std::size_t honest : {1U, 2U, 3U, 9U}) {
    BoardHoldouts boards;
    for (std::size_t i = 0; i < honest; ++i) boards["agent-" + std::to_string(i)] = board(100, 50);
    // Twice the middle board's samples, of all.
    const double share = 2 / (static_cast<double>(honest) + 2);
    for (const std::uint64_t claimed : {1'000ULL, 1'000'000'000'000ULL}) {
      boards["liar"] = board(claimed, claimed, 0);
      CHECK(accuracy_of(boards) <= 0.5 + 0.5 * share + 1e-12);
      boards["liar"] = board(claimed, 0, std::numeric_limits<double>::infinity());
      const HoldoutResult result = pool_holdouts(kClassifies, boards);
      CHECK(result.score.accuracy.value_or(-1) >= 0.5 - 0.5 * share - 1e-12);
      CHECK(result.score.loss.value_or(-1) <= 1 + (kHoldoutLossMost - 1) * share + 1e-12);
    }
  }
}

TEST_CASE("a board with more samples than it reported at joining counts by the reported number",
          "[coordinator][round]") {
  BoardHoldout more = board(200, 200);
  more.told = 100;
  CHECK(accuracy_of({{"ada", more}, {"bob", board(100, 0)}, {"eve", board(100, 0)}}) ==
        Approx(1.0 / 3));
}

TEST_CASE("classes and their confusions are summed over boards", "[coordinator][round]") {
  BoardHoldout ada = board(10, 7), bob = board(10, 6);
  ada.sums.class_samples = {5, 5, 0};
  ada.sums.class_correct = {5, 2, 0};
  ada.sums.confusion = {5, 0, 0, 1, 2, 2, 0, 0, 0};
  bob.sums.class_samples = {5, 5, 0};
  bob.sums.class_correct = {4, 2, 0};
  bob.sums.confusion = {4, 1, 0, 0, 2, 3, 0, 0, 0};
  const auto classes = pool_holdouts(kClassifies, {{"ada", ada}, {"bob", bob}}).classes;
  REQUIRE(classes.size() == 3);
  CHECK(classes[0].samples == 10);
  CHECK(classes[0].correct == 9);
  CHECK(classes[0].taken_for == 1);
  CHECK(classes[1].correct == 4);
  CHECK(classes[1].taken_for == 2);
  CHECK(classes[1].taken == 5);
  CHECK(classes[2].samples == 0);
  CHECK(classes[2].taken == 0);
}

TEST_CASE("a known class is lost if its recall collapses", "[coordinator][round]") {
  BoardHoldouts boards{{"new", {10, {10, 10, 1, {10, 0, 0}, {10, 0, 0}, {}}}},
                       {"older", {29, {29, 10, 1, {20, 9, 0}, {10, 0, 0}, {}}}}};
  boards["new"].sums.recall_samples = {50, 20, 0};
  boards["new"].sums.recall_correct = {50, 16, 0};
  CHECK((recalls_of(boards) == std::vector<ClassRecall>{{"", 0.75, {"new", "older"}, 2, 2},
                                                        {"", 0.8, {"new"}, 1, 1},
                                                        {""}}));

  using Classes = std::vector<ClassRecall>;
  const Classes earlier{{"clog", 0.8, {"shed"}}, {"hard", 0.2}, {"typo"}};
  const auto loss = [](const Classes& before, const Classes& now) {
    std::string text;
    for (const LostClass& one : lost_classes(before, now)) text += one.earlier.name + " " + one.how;
    return text;
  };
  CHECK(loss(earlier, {{"clog", 0.2}}).empty());
  CHECK(loss(earlier, {{"clog", 0.19}}) == "clog fell from a recall of 80 % to 19 %");
  CHECK(loss({{"clog", 0.3}}, {{"clog", 0.1}}).empty());
  CHECK(loss({{"clog", 0.3}}, {{"clog", 0.09}}) == "clog fell from a recall of 30 % to 9 %");
  CHECK(loss({{"on"}, {"off"}}, {{"off"}}) == "on is absent");
}

TEST_CASE("models are compared by the boards that judged both", "[coordinator][round]") {
  HoldoutBest best;
  using Verdict = HoldoutBest::Verdict;
  // The samples of eve are hard.
  CHECK(best.judge(kClassifies,
                   {{"ada", board(100, 80)}, {"bob", board(100, 80)}, {"eve", board(100, 20)}}) ==
        Verdict::Better);
  CHECK(best.evaluation().score == Approx(0.6));
  // Without her the model seems better, and is worse.
  CHECK(best.judge(kClassifies, {{"ada", board(100, 79)}, {"bob", board(100, 79)}}) ==
        Verdict::NotBetter);
  CHECK(best.evaluation().since == 1);
  CHECK(best.judge(kClassifies, {{"ada", board(100, 81)}, {"eve", board(100, 21)}}) ==
        Verdict::Better);
  CHECK(best.evaluation().since == 0);
  CHECK(best.evaluation().score == Approx(0.51));
  // Nobody of before.
  CHECK(best.judge(kClassifies, {{"kim", board(100, 5)}, {"lee", board(100, 5)}}) == Verdict::Anew);
  CHECK(best.evaluation().score == Approx(0.05));
}

TEST_CASE("a regression is better where its loss is smaller", "[coordinator][round]") {
  HoldoutBest best;
  const auto judge = [&best](double loss) {
    return best.judge(LossKind::MeanSquaredError,
                      {{"ada", board(10, 0, loss)}, {"bob", board(10, 0, loss)}});
  };
  CHECK(judge(2) == HoldoutBest::Verdict::Better);
  CHECK(judge(3) == HoldoutBest::Verdict::NotBetter);
  CHECK(judge(1) == HoldoutBest::Verdict::Better);
  CHECK(judge(std::numeric_limits<double>::infinity()) == HoldoutBest::Verdict::NotBetter);
  CHECK(best.evaluation().score == -1.0);
}

TEST_CASE("the best evaluation by boards is restored after a restart", "[coordinator][round]") {
  Rng rng(3);
  HoldoutBest before;
  const auto draw = [&rng] {
    BoardHoldouts boards;
    for (const char* name : {"ada", "bob", "eve", "kim"})
      if (rng.below(4) > 0) boards[name] = board(1 + rng.below(50), 0, double{rng.uniform()});
    if (boards.empty()) boards["ada"] = board(7, 0, 1);
    for (auto& [name, one] : boards) one.sums.correct = rng.below(one.sums.samples + 1);
    return boards;
  };
  for (int i = 0; i < 100; ++i) {
    HoldoutBest after;
    REQUIRE(after.restore(before.state()));
    const BoardHoldouts next = draw();
    const auto verdict = before.judge(kClassifies, next);
    CHECK(after.judge(kClassifies, next) == (i == 0 ? HoldoutBest::Verdict::Better : verdict));
    CHECK(after.state() == before.state());
    CHECK(after.evaluation().since == before.evaluation().since);
  }
  Bytes cut = before.state();
  cut.pop_back();
  CHECK(before.restore(cut).error().kind == ErrorKind::Corrupt);
  CHECK(before.restore({}).error().kind == ErrorKind::Corrupt);
}

TEST_CASE("a renamed agent's judgement stays its own", "[coordinator][round]") {
  HoldoutBest best;
  best.judge(kClassifies, {{"ada", board(100, 50)}});
  best.rename("ada", "kitchen");
  CHECK(best.judge(kClassifies, {{"kitchen", board(100, 40)}}) == HoldoutBest::Verdict::NotBetter);
}

TEST_CASE("losses of both signs are pooled, with a limit on both sides", "[coordinator][round]") {
  const auto pooled = [](double other_loss) {
    const BoardHoldouts boards{{"ada", holdout_result_test::board(10, 0, -1)},
                               {"bob", holdout_result_test::board(10, 0, other_loss)}};
    return pool_holdouts(LossKind::Reconstruction, boards).score.loss.value_or(0);
  };
  CHECK(pooled(-2) == Approx(-1.5));
  CHECK(pooled(2) == Approx(0.5));
  CHECK(pooled(-1e30) == Approx((-1 - kHoldoutLossMost) / 2));
}

}  // namespace signet
