#include "core/data/holdout/holdout.hpp"

#include <algorithm>
#include <limits>
#include <numeric>
#include <set>

#include "core/base/random.hpp"
#include "core/data/sampler.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/synthetic.hpp"

namespace signet {
namespace holdout_test {

constexpr std::size_t kWidth = 4;

/// Rows of whole numbers, which occur again.
Dataset rows(const std::vector<int>& kinds) {
  std::vector<float> values;
  for (const int kind : kinds)
    for (std::size_t f = 0; f < kWidth; ++f)
      values.push_back(static_cast<float>(kind) * 10 + static_cast<float>(f));
  return Dataset({kWidth}, std::move(values), {}, {});
}

std::vector<int> kinds_to(int count) {
  std::vector<int> kinds(static_cast<std::size_t>(count));
  std::iota(kinds.begin(), kinds.end(), 0);
  return kinds;
}

std::set<int> held_kinds(const std::vector<int>& kinds, double share) {
  std::set<int> held;
  for (const std::uint32_t i : split_holdout(rows(kinds), share).held) held.insert(kinds[i]);
  return held;
}

/// Two classes: 3 of 4 "0" right, 1 of 2 "1".
HoldoutSums sums() {
  HoldoutSums sums;
  sums.count_classes(2);
  for (const auto& [label, found] : {std::pair{0, 0}, {0, 0}, {0, 0}, {0, 1}, {1, 1}, {1, -1}})
    sums.count(label, found);
  sums.samples = 6;
  sums.correct = 4;
  sums.loss_sum = 2.5;
  return sums;
}

}  // namespace holdout_test

using holdout_test::held_kinds;
using holdout_test::kinds_to;
using holdout_test::rows;
using holdout_test::sums;

TEST_CASE("a holdout takes its share of the samples, and training the others", "[core][data]") {
  for (const double share : {0.1, 0.25, 0.5}) {
    const HoldoutSplit split = split_holdout(rows(kinds_to(4000)), share);
    CHECK(static_cast<double>(split.held.size()) == Approx(4000 * share).epsilon(0.1));
    std::vector<std::uint32_t> all = split.training;
    all.insert(all.end(), split.held.begin(), split.held.end());
    std::ranges::sort(all);
    std::vector<std::uint32_t> every(4000);
    std::iota(every.begin(), every.end(), 0U);
    CHECK(all == every);
  }
}

TEST_CASE("a sample stays on its side when others are appended, removed or moved", "[core][data]") {
  const std::set<int> before = held_kinds(kinds_to(1000), 0.2);
  std::vector<int> more = kinds_to(3000);
  std::ranges::reverse(more);
  std::set<int> after = held_kinds(more, 0.2);
  std::erase_if(after, [](int kind) { return kind >= 1000; });
  CHECK(after == before);
}

TEST_CASE("equal samples are on one side, and a larger share holds the smaller one's",
          "[core][data]") {
  std::vector<int> twice = kinds_to(500);
  const std::vector<int> again = twice;
  twice.insert(twice.end(), again.begin(), again.end());
  const HoldoutSplit split = split_holdout(rows(twice), 0.3);
  std::set<int> held, trained;
  for (const std::uint32_t i : split.held) held.insert(twice[i]);
  for (const std::uint32_t i : split.training) trained.insert(twice[i]);
  for (const int kind : held) CHECK(trained.count(kind) == 0);
  const std::set<int> fewer = held_kinds(twice, 0.1);
  CHECK(std::ranges::includes(held, fewer));
}

TEST_CASE("nothing is held out without a share, nor all of the data", "[core][data]") {
  const HoldoutSplit none = split_holdout(rows(kinds_to(100)), 0);
  CHECK(none.held.empty());
  CHECK(none.training.empty());
  // Equal rows are on one side: for some of these kinds it would be the holdout.
  for (int kind = 0; kind < 50; ++kind)
    CHECK(split_holdout(rows(std::vector<int>(20, kind)), 0.5).held.empty());
}

TEST_CASE("windows that are judged share no row with those that are trained on", "[core][data]") {
  constexpr std::size_t length = 5;
  const auto series = [](int first, int count) {
    std::vector<int> kinds;
    for (int i = 0; i < count; ++i) kinds.push_back(first + i);
    std::vector<std::uint32_t> starts(kinds.size() - length + 1);
    std::iota(starts.begin(), starts.end(), 0U);
    return Dataset::windows(rows(kinds), length, starts, {holdout_test::kWidth, 1, length});
  };
  const HoldoutSplit split = split_holdout(series(0, 20'000), 0.2);
  CHECK(static_cast<double>(split.held.size()) == Approx(4000).epsilon(0.3));
  std::vector<bool> judged(20'000), trained(20'000);
  for (const std::uint32_t first : split.held)
    for (std::size_t i = 0; i < length; ++i) judged[first + i] = true;
  for (const std::uint32_t first : split.training)
    for (std::size_t i = 0; i < length; ++i) trained[first + i] = true;
  std::size_t both = 0;
  for (std::size_t i = 0; i < judged.size(); ++i) both += judged[i] && trained[i] ? 1 : 0;
  CHECK(both == 0);
  // Old rows are deleted, and new ones come: whatever was trained on is never judged.
  std::set<std::uint32_t> learnt(split.training.begin(), split.training.end());
  for (const std::uint32_t first : split_holdout(series(7000, 30'000), 0.2).held)
    CHECK(learnt.count(first + 7000) == 0);
}

TEST_CASE("windows of switches are held out, whatever the order of the columns", "[core][data]") {
  Rng rng(3);
  std::vector<float> values(60'000);
  for (float& value : values) value = static_cast<float>(rng.below(2));
  std::vector<std::uint32_t> starts(30'000 - 9);
  std::iota(starts.begin(), starts.end(), 0U);
  Dataset data = Dataset::windows(Dataset({2}, values, {}, {}, {.columns = {"pump", "fan"}}), 10,
                                  starts, {2, 1, 10});
  const auto held = split_holdout(data, 0.2).held;
  CHECK(static_cast<double>(held.size()) == Approx(6000).epsilon(0.3));
  Normalisation order;
  order.columns = {"fan", "pump"};
  REQUIRE(data.align(order));
  CHECK(split_holdout(data, 0.2).held == held);
}

TEST_CASE("a held-out share far from the requested one is explained by its cause", "[core][data]") {
  const auto windows = [](const std::vector<int>& kinds, SamplePeriods periods = {}) {
    std::vector<std::uint32_t> starts(kinds.size() - 15);
    std::iota(starts.begin(), starts.end(), 0U);
    return Dataset::windows(rows(kinds), 16, starts, {holdout_test::kWidth, 1, 16}, "",
                            std::move(periods));
  };
  const auto has = [](const std::string& warning, const char* part) {
    return warning.find(part) != std::string::npos;
  };
  // 1,500 different rows have about 12 sections, so the share varies widely between data sets.
  std::size_t warned = 0;
  for (int first = 0; first < 60'000; first += 1500) {
    std::vector<int> kinds(1500);
    std::iota(kinds.begin(), kinds.end(), first);
    const std::size_t held = split_holdout(windows(kinds), 0.2).held.size();
    const std::string expected =
        std::to_string(held) +
        " of 1485 samples are held out, far from the requested fraction (evaluate.holdout = 0.2), "
        "because overlapping windows are held out in random sections of about 128 rows, and 1500 "
        "rows are too few for "
        "an accurate split; collect more data, reduce data.window.rows, or give the coordinator "
        "test data";
    const bool far = held < 149 || held > 594;
    CHECK(holdout_warning(windows(kinds), 0.2) == (far ? expected : ""));
    warned += far ? 1 : 0;
  }
  CHECK(warned > 0);
  CHECK(holdout_warning(windows(kinds_to(60'000)), 0.2).empty());
  CHECK(holdout_warning(rows(kinds_to(100)), 0).empty());
  const std::vector<int> constant(1500, 7);
  CHECK(has(holdout_warning(rows(constant), 0.2), "most samples are duplicates"));
  CHECK(has(holdout_warning(windows(constant), 0.2), "most samples are duplicates"));
  CHECK(has(holdout_warning(rows(kinds_to(2)), 0.01), "at random, and the data set is small"));
  SamplePeriods two;
  two.push_back({0, 16});
  two.push_back({1, 17});
  CHECK(has(holdout_warning(windows(kinds_to(17), two), 0.5), "too short a time"));
}

TEST_CASE("a sampler that draws among some samples draws each of them once a pass",
          "[core][data][sampler]") {
  const std::vector<std::uint32_t> among{3, 5, 8, 13, 21};
  Sampler sampler(1, 2, 30, 5, among);
  for (std::uint64_t round = 0; round < 4; ++round) {
    const auto& drawn = sampler.draw(RoundId{round});
    CHECK(std::set<std::size_t>(drawn.begin(), drawn.end()) ==
          std::set<std::size_t>(among.begin(), among.end()));
  }
  Sampler all(1, 2, 30, 5, {}), usual(1, 2, 30, 5);
  CHECK(all.draw(RoundId{7}) == usual.draw(RoundId{7}));
}

TEST_CASE("sums over held-out samples include classes and their confusions", "[core][data]") {
  const HoldoutSums one = sums();
  CHECK(one.class_samples == std::vector<std::uint32_t>{4, 2});
  CHECK(one.class_correct == std::vector<std::uint32_t>{3, 1});
  CHECK(one.confusion == std::vector<std::uint32_t>{3, 1, 0, 1});
  CHECK(check_sums(one));
  HoldoutSums both;
  both.add(one);
  both.add(one);
  both.add({});
  CHECK(both.samples == 12);
  CHECK(both.class_correct == std::vector<std::uint32_t>{6, 2});
  CHECK(both.loss_sum == 5);
  CHECK(check_sums(both));
  HoldoutSums many;
  many.count_classes(kConfusedClassesMax + 1);
  CHECK(many.confusion.empty());
  CHECK(many.class_samples.size() == kConfusedClassesMax + 1);
  many = {};
  many.count_classes(kCountedClassesMax + 1);
  many.count(1, 1);
  CHECK(many.class_samples.empty());
}

TEST_CASE("sums that cannot be true are refused", "[core][data]") {
  const auto refused = [](const auto& change) {
    HoldoutSums wrong = sums();
    change(wrong);
    const Status checked = check_sums(wrong);
    return !checked && checked.error().kind == ErrorKind::Malformed;
  };
  CHECK(refused([](HoldoutSums& s) { s.correct = 7; }));
  CHECK(refused([](HoldoutSums& s) { s.samples = s.correct = 0; }));
  CHECK_FALSE(refused([](HoldoutSums& s) { s.loss_sum = -1; }));
  CHECK(refused([](HoldoutSums& s) { s.loss_sum = -std::numeric_limits<double>::infinity(); }));
  CHECK(refused([](HoldoutSums& s) { s.loss_sum = std::numeric_limits<double>::quiet_NaN(); }));
  CHECK(refused([](HoldoutSums& s) { s.class_correct = {3}; }));
  CHECK(refused([](HoldoutSums& s) { s.class_correct = {3, 3}; }));
  CHECK(refused([](HoldoutSums& s) { s.class_samples = {4, 3}; }));
  CHECK(refused([](HoldoutSums& s) { s.confusion = {3, 1, 2, 1}; }));
  CHECK(refused([](HoldoutSums& s) { s.confusion = {3, 1}; }));
  HoldoutSums regression{10, 0, std::numeric_limits<double>::infinity(), {}, {}, {}};
  CHECK(check_sums(regression));
}

}  // namespace signet
