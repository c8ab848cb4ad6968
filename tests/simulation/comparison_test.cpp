#include "simulation/comparison.hpp"

#include <cmath>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "core/model/losses.hpp"
#include "simulation/baselines/cohort.hpp"
#include "tests/simulation/dealt_out.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {
namespace comparison_test {

Job line_job(const std::string& data, const std::string& more = "") {
  auto job = parse_job(R"(name = "line"
data = { format = "csv", targets = ["y"])" +
                           data + R"( }
model = { input = [1], loss = "mean_squared_error", layers = [{ type = "dense", units = 1 }] }
round = { agents = 2 }
stop = { rounds = 1500 }
evaluate = { holdout = 0.2 }
)" + more,
                       "job");
  if (!job) FAIL(job.error().message);
  return *std::move(job);
}

/// y = level + 3 x, with x from 0 to 1.
Dataset line(float level) {
  std::vector<float> x, y;
  for (int i = 0; i < 500; ++i) {
    x.push_back(static_cast<float>(i) / 500);
    y.push_back(level + 3 * x.back());
  }
  return {{1}, std::move(x), {}, std::move(y)};
}

FleetComparison compared(const Job& job, std::vector<Dataset> shards) {
  const SimulatedBoards boards = numbered_boards(std::move(shards));
  const auto trace = simulate(job, boards, std::nullopt, {});
  if (!trace) FAIL(trace.error().message);
  auto comparison =
      compare(job, ready_fleet(job, boards, trace->model.normalisation), std::nullopt, *trace, {});
  if (!comparison) FAIL(comparison.error().message);
  return *std::move(comparison);
}

double error_of(const ModelScore& score) {
  return score.mean_error.value_or(NAN);
}

std::vector<float> first_gradient(const Job& job, const std::vector<Dataset>& shards) {
  auto cohort = Cohort::create(job, fleet_of(job, shards), {}, 1);
  REQUIRE(cohort);
  std::vector<float> gradient(cohort->dimension());
  cohort->gradient(0, RoundId{0}, cohort->initial_parameters(), 0, gradient);
  return gradient;
}

TEST_CASE("boards with levels of their own are better alone than with one normalisation",
          "[fleet][compare]") {
  const ComparedScores all =
      compared(line_job(""), {line(0), line(10)}).held_out.value_or(ComparedBoards()).all;
  CHECK(error_of(all.trivial) == Approx(0.75).margin(0.08));  // a quarter of the range
  CHECK(error_of(all.alone) < 0.1);
  CHECK(error_of(all.federated) == Approx(5).margin(0.3));
  CHECK(error_of(all.pooled) == Approx(5).margin(0.3));
}

TEST_CASE("all compared methods normalise by each board if the job says so", "[fleet][compare]") {
  const Job job = line_job(R"(, normalise = "board")");
  const ComparedScores all =
      compared(job, {line(0), line(10)}).held_out.value_or(ComparedBoards()).all;
  CHECK(error_of(all.alone) < 0.1);
  CHECK(error_of(all.federated) < 0.1);
  CHECK(error_of(all.pooled) < 0.1);
}

TEST_CASE("a baseline does not train on held-out samples", "[fleet][baselines]") {
  const Job job = line_job("");
  const ReadyFleet fleet = fleet_of(job, {line(0), line(0)});
  const std::vector<std::uint32_t>& held = fleet.boards[0].split.held;
  REQUIRE(held.size() > 50);
  auto cohort = Cohort::create(job, fleet, {}, 1);
  REQUIRE(cohort);
  std::ptrdiff_t drawn = 0;
  for (std::uint64_t step = 0; step < 20; ++step)
    for (const std::size_t sample : cohort->draw(0, RoundId{step}))
      drawn += std::ranges::count(held, sample);
  CHECK(drawn == 0);
}

TEST_CASE("a baseline adds the job's weight decay, or the default", "[fleet][baselines]") {
  const std::vector<Dataset> shards{line(0), line(1)};
  const auto with = [&](const std::string& decay) {
    return first_gradient(line_job("", "training = { weight_decay = " + decay + " }"), shards);
  };
  const float weight = Network::create(line_job("").model)->initial_parameters(1)[0];
  CHECK(with("0.1")[0] - with("0")[0] == Approx(0.1F * weight).margin(1e-5));
  CHECK(first_gradient(line_job(""), shards) == with("0.001"));
}

TEST_CASE("a baseline balances classes as an agent does", "[fleet][baselines]") {
  Job job = test::small_job();
  job.training.balance_classes = true;
  const Dataset all = test::make_blobs(300, test::kSmallFeatures, test::kSmallClasses, 1);
  std::vector<std::size_t> kept;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all.labels()[i] != 0 || i < 15) kept.push_back(i);
  const ReadyFleet fleet = fleet_of(job, {all.pick(kept)});
  auto cohort = Cohort::create(job, fleet, {}, 1);
  REQUIRE(cohort);
  Batch batch;
  fleet.boards[0].data->gather(cohort->draw(0, RoundId{0}), fleet.normalisation, batch);
  std::vector<std::uint64_t> sizes(test::kSmallClasses);
  for (const std::int32_t label : fleet.boards[0].data->labels())
    ++sizes[static_cast<std::size_t>(label)];
  batch.class_offsets = balancing_offsets(sizes);
  std::vector<float> expected(cohort->dimension());
  Network::create(job.model)->loss_and_gradient(cohort->initial_parameters(), batch.view(), 0,
                                                expected);
  CHECK(first_gradient(job, {all.pick(kept)}) == expected);
  CHECK(first_gradient(test::small_job(), {all.pick(kept)}) != expected);
}

TEST_CASE("a baseline keeps the normalisation of a starting model", "[fleet][baselines]") {
  Job job = line_job("");
  job.stop.rounds = 1;
  SimulateOptions options;
  options.baseline = usual_spec(Method::Adam);
  options.start_terms = {{{7}, {2}}, true, true};
  const auto trace = simulate(job, numbered_boards({line(0), line(0)}), std::nullopt, options);
  REQUIRE(trace);
  CHECK(trace->model.normalisation.mean == std::vector<float>{7});
  CHECK(trace->model.normalisation.deviation == std::vector<float>{2});
}

TEST_CASE("a comparison has the same figures as the run", "[fleet][compare]") {
  Job job = test::small_job();
  job.round.agents = 2;
  job.evaluate.holdout = 0.3;
  // The boards have different most frequent classes, and one has many more samples.
  const Dataset all = test::make_blobs(3000, test::kSmallFeatures, test::kSmallClasses, 1);
  std::vector<std::size_t> small, large;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all.labels()[i] != 0 || i < 300)
      (i < 300 && all.labels()[i] != 1 ? small : large).push_back(i);
  }
  const SimulatedBoards boards = numbered_boards({all.pick(small), all.pick(large)});
  for (const bool with_test : {false, true}) {
    const auto test = with_test ? std::optional(all.pick(large)) : std::nullopt;
    const auto trace = simulate(job, boards, test, {});
    REQUIRE(trace);
    const auto both =
        compare(job, ready_fleet(job, boards, trace->model.normalisation), test, *trace, {});
    REQUIRE(both);
    const ComparedScores scores =
        (with_test ? both->test : both->held_out).value_or(ComparedBoards()).all;
    const Quality& run = trace->quality;
    CHECK(scores.federated.accuracy.value_or(-1) == Approx(run.score.accuracy.value_or(-2)));
    CHECK(scores.trivial.accuracy.value_or(-1) == Approx(run.trivial.accuracy.value_or(-2)));
    CHECK_FALSE(scores.trivial.mean_error);
  }
}

TEST_CASE("the trivial answer of a classifier is the most frequent class", "[fleet][compare]") {
  Job job = test::small_job();
  job.stop.rounds = 1;
  const SimulatedBoards boards = numbered_boards(test::small_shards(job));
  const Dataset data({test::kSmallFeatures}, std::vector<float>(4 * test::kSmallFeatures),
                     {2, 1, 2, 2}, {});
  const auto trace = simulate(job, boards, data, {});
  REQUIRE(trace);
  const auto all =
      compare(job, ready_fleet(job, boards, trace->model.normalisation), data, *trace, {});
  REQUIRE(all);
  const ModelScore score = all->test.value_or(ComparedBoards()).all.trivial;
  CHECK(score.accuracy == 0.75);
  CHECK(score.loss.value_or(0) == Approx(-0.75 * std::log(0.75) - 0.25 * std::log(0.25)));
}

}  // namespace comparison_test
}  // namespace signet
