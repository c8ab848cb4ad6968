#include "core/data/levels.hpp"

#include <cmath>
#include <functional>

#include "core/base/cause.hpp"
#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace levels_test {

/// A reading of 20 while `runs`, and otherwise near zero.
std::vector<float> readings(std::size_t count, const std::function<bool(std::size_t)>& runs) {
  Rng rng(7);
  std::vector<float> values;
  values.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    values.push_back(static_cast<float>(runs(i) ? 20 + rng.normal() : std::abs(rng.normal()) / 5));
  return values;
}

double level_in(const std::vector<float>& values) {
  return double{level_of(values).level.value_or(NAN)};
}

DataSpec with_normal(const std::string& name) {
  DataSpec spec;
  spec.normal_class = name;
  return spec;
}

TEST_CASE("the level of a machine is that of its running rows", "[core][data]") {
  const std::size_t running = GENERATE(1000U, 900U, 500U, 300U, 40U, 20U, 15U, 10U, 4U);
  std::vector<float> values = readings(20'000, [&](std::size_t i) { return i % 1000 < running; });
  CHECK(level_in(values) == Approx(20).margin(0.3));
  CHECK_FALSE(level_of(values).runs_rarely);
  for (float& value : values) value = -value;
  CHECK(level_in(values) == Approx(-20).margin(0.3));
}

TEST_CASE("two states that are both far from zero have their median as the level", "[core][data]") {
  std::vector<float> values = readings(1000, [](std::size_t i) { return i % 100 < 30; });
  for (float& value : values) value += 50;
  CHECK(level_in(values) == Approx(50).margin(0.5));
}

TEST_CASE("spikes and a single episode are no running machine", "[core][data]") {
  const auto single_rows = level_of(readings(10'000, [](std::size_t i) { return i % 33 == 0; }));
  CHECK(single_rows.level.value_or(NAN) < 1);
  CHECK(single_rows.runs_rarely);
  const auto episode = level_of(readings(10'000, [](std::size_t i) { return i < 100; }));
  CHECK(episode.level.value_or(NAN) < 1);
  CHECK(episode.runs_rarely);
  std::vector<float> bursts = readings(10'000, [](std::size_t i) { return i % 100 < 3; });
  for (std::size_t i = 0; i < bursts.size(); i += 100)
    for (std::size_t row = i; row < i + 3; ++row) bursts[row] *= static_cast<float>(1 + i % 7);
  CHECK(level_in(bursts) < 1);
}

TEST_CASE("levels come from the normal samples, and skip missing values and times",
          "[core][data]") {
  std::vector<float> values;
  std::vector<std::int32_t> labels;
  for (int i = 0; i < 99; ++i) {
    const bool is_normal = i % 3 == 0;
    values.insert(values.end(), {static_cast<float>(is_normal ? i : 1000), i < 90 ? NAN : 5.0F, NAN,
                                 static_cast<float>(i)});
    labels.push_back(is_normal ? 1 : 0);
  }
  const Dataset data({4}, values, labels, {},
                     {.columns = {"amps", "rare", "empty", "hour_sin"}, .classes = {"clog", "ok"}});
  DataSpec spec = with_normal("ok");
  spec.series.time_features = {TimeFeature::Hour};
  Normalisation run{{1, 2, 3, 4}, {1, 1, 1, 1}};
  use_levels(levels_of(data, spec), run);
  CHECK(run.mean == std::vector<float>{48, 5, 3, 4});
  CHECK(check_normal_samples(data, spec));
  const Status none = check_normal_samples(data, with_normal("normal"));
  REQUIRE_FALSE(none);
  CHECK(none.error().cause == Cause::NoNormalClass);
  CHECK(none.error().message.find("their classes are 'clog', 'ok'") != std::string::npos);
}

TEST_CASE("a long log gives its level from a part that does not follow the machine's rhythm",
          "[core][data]") {
  const Dataset data({1}, readings(500'000, [](std::size_t i) { return i % 1000 >= 990; }), {}, {});
  CHECK(levels_of(data, with_normal("normal")).at(0).level.value_or(0) == Approx(20).margin(0.3));
}

TEST_CASE("the shared scale is the spread within boards, except for a switch", "[core][data]") {
  // The second input is 1 in 1 % of one board's samples, and in 99 % of the other's.
  const std::vector<DataSummary> boards{{3000, {10, 0.01}, {1, 0.0099}},
                                        {1000, {90, 0.99}, {5, 0.0099}}};
  DataSummary pooled = *pool(boards);
  use_spread_within(boards, pooled);
  CHECK(pooled.variance[0] == Approx(2));
  CHECK(pooled.variance[1] == Approx(0.255 * 0.745));
}

TEST_CASE("a switch means the same on all boards, but a constant reading is centred",
          "[core][data]") {
  const auto mean_for = [](const std::vector<float>& values, float mean, float deviation) {
    Normalisation run{{mean}, {deviation}};
    use_levels(std::vector{level_of(values)}, run);
    CHECK(run.deviation[0] == deviation);
    return run.mean[0];
  };
  CHECK(mean_for({0, 1, 1}, 0.25F, 0.43F) == 0.25F);
  CHECK(mean_for({1, 1, 1}, 0.25F, 0.43F) == 0.25F);
  CHECK(mean_for({0, 230, 230}, 100, 110) == 100);
  CHECK(mean_for({20, 20, 21}, 30, 1) == 20);
  CHECK(mean_for({0, 0, 0}, 0.5F, 0.01F) == 0);
  CHECK(mean_for({7, 7, 7}, 30, 1) == 7);
}

}  // namespace levels_test
}  // namespace signet
