#include "simulation/baselines/changes.hpp"

#include <cmath>
#include <limits>
#include <string>

#include "tests/simulation/baselines/slow_agents.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace changes_test {

/// Changes of one coordinate, of agents with equal weights.
std::vector<Change> changes_of(const std::vector<float>& values) {
  std::vector<Change> changes;
  for (const float value : values)
    changes.push_back({changes.size(), 1 / static_cast<float>(values.size()), {value}});
  return changes;
}

float combined(Combine how, const std::vector<float>& values) {
  Pool pool(1);
  std::vector<float> into(1);
  combine(how, changes_of(values), pool, into);
  return into[0];
}

/// Five agents with the change (1, -2, 3, ...), of which the last two lie.
std::vector<Change> with_lies(LieKind kind, std::uint64_t round = 0) {
  std::vector<Change> changes;
  for (std::size_t agent = 0; agent < 5; ++agent) {
    changes.push_back({agent, 0.2F, {}});
    for (int i = 1; i <= 1000; ++i)
      changes.back().values.push_back(static_cast<float>((i % 2 == 0 ? -i : i)) *
                                      static_cast<float>(agent + 1));
  }
  FalseChanges({0.4, kind}, 5, 1).apply(RoundId{round}, changes);
  return changes;
}

double root_mean_square_of(const std::vector<float>& values) {
  double sum = 0;
  for (const float value : values) sum += double{value} * double{value};
  return std::sqrt(sum / static_cast<double>(values.size()));
}

}  // namespace changes_test

using changes_test::combined;
using changes_test::with_lies;

TEST_CASE("changes are combined by mean, median or trimmed mean", "[fleet][baselines]") {
  const std::vector<float> ten{100, 1, 2, 3, 4, 5, 6, 7, 8, -90};
  CHECK(combined(Combine::Mean, ten) == Approx(4.6));
  CHECK(combined(Combine::Median, ten) == Approx(4.5));
  CHECK(combined(Combine::Trimmed, ten) == Approx(4.5));  // of 2 to 7
  CHECK(combined(Combine::Trimmed, {9, 1, 2, 3, 5}) == Approx(10.0 / 3));
  CHECK(combined(Combine::Median, {9, 1, 2}) == 2);
  for (const Combine how : {Combine::Mean, Combine::Median, Combine::Trimmed})
    CHECK(combined(how, {7}) == 7);
}

TEST_CASE("one agent whose change is not a number does not spoil median and trimmed mean",
          "[fleet][baselines]") {
  const float nan = std::numeric_limits<float>::quiet_NaN();
  CHECK(combined(Combine::Median, {nan, 1, 2, 3, 4}) == 3);
  CHECK(combined(Combine::Trimmed, {1, 2, nan, 3, 4}) == 3);
  CHECK_FALSE(std::isfinite(combined(Combine::Mean, {1, 2, nan, 3, 4})));
}

TEST_CASE("the last agents falsify their changes", "[fleet][baselines]") {
  const std::vector<Change> honest = with_lies(LieKind::Boast);  // changes nothing here
  for (const LieKind kind : {LieKind::Flip, LieKind::Random, LieKind::Constant, LieKind::Collude}) {
    const std::vector<Change> changes = with_lies(kind);
    for (std::size_t agent = 0; agent < 3; ++agent)
      CHECK(changes[agent].values == honest[agent].values);
    for (std::size_t agent = 3; agent < 5; ++agent)
      CHECK(changes[agent].values != honest[agent].values);
  }
  CHECK(with_lies(LieKind::Flip)[4].values[1] == 10);
  CHECK(with_lies(LieKind::Collude)[3].values[1] == 8);
  CHECK(with_lies(LieKind::Collude)[4].values == with_lies(LieKind::Collude)[3].values);
  const std::vector<float> constant = with_lies(LieKind::Constant)[3].values;
  CHECK(constant == std::vector<float>(1000, 4 * 500.5F));
  CHECK(with_lies(LieKind::Bias)[3].values == std::vector<float>(1000, 400 * 500.5F));
  const std::vector<float> noise = with_lies(LieKind::Random)[4].values;
  CHECK(changes_test::root_mean_square_of(noise) ==
        Approx(changes_test::root_mean_square_of(honest[4].values)).epsilon(0.1));
  CHECK(noise != with_lies(LieKind::Random, 1)[4].values);
  CHECK(noise != with_lies(LieKind::Random)[3].values);
}

TEST_CASE("FedAvg weighs the agents that are there by their samples", "[fleet][baselines]") {
  BaselineSpec spec = usual_spec(Method::FedAvg);
  spec.rate = 0.1;
  spec.local_steps = 1;
  spec.presence.away = RoundRange{1, 2};
  test::QuickMethod quick(test::hidden_job(), spec);
  test::SlowAgents agents(test::hidden_job(), test::unequal_shards(), test::unequal_batches());
  test::Vector x = agents.start();
  for (std::uint64_t k = 0; k < 4; ++k) {
    const bool away = k == 1 || k == 2;
    test::Vector mean(x.size(), 0.0);
    for (std::size_t j = away ? 1 : 0; j < agents.size(); ++j) {
      const test::Vector g = agents.gradient(j, k, x);
      const double weight = agents.weight(j) / (away ? 1 - agents.weight(0) : 1);
      for (std::size_t i = 0; i < x.size(); ++i) mean[i] += weight * g[i];
    }
    for (std::size_t i = 0; i < x.size(); ++i) x[i] -= spec.rate * mean[i];
    quick.run(k);
    CHECK(quick.distance(x) < 2e-5);
  }
}

}  // namespace signet
