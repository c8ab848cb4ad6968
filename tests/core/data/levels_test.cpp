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

/// Checks the level and the absence of a warning, also for a machine with negative readings.
void check_level(std::vector<float> values, double level, double margin = 0.3) {
  for (int side = 0; side < 2; ++side) {
    CHECK(level_in(values) == Approx(level).margin(margin));
    CHECK_FALSE(level_of(values).runs_rarely);
    for (float& value : values) value = -value;
    level = -level;
  }
}

TEST_CASE("a level is the median of the values from a tenth of their 95th percentile on",
          "[core][data]") {
  // Of these 21 values, the second largest is the percentile.
  std::vector<float> values{900, 100, 40, 30, 10, 9.9F};
  values.resize(21, 0.5F);
  check_level(values, 40, 0);
  values[4] = 9.9F;
  check_level(values, 70, 0);
}

TEST_CASE("the level of a machine is that of its running rows", "[core][data]") {
  const std::size_t running = GENERATE(1000U, 900U, 500U, 300U, 60U);
  check_level(readings(20'000, [&](std::size_t i) { return i % 1000 < running; }), 20);
}

TEST_CASE("the spike of each start does not become the level", "[core][data]") {
  const std::size_t cycle = GENERATE(12U, 33U, 130U);
  std::vector<float> values = readings(10'000, [&](std::size_t i) { return i % cycle < 8; });
  for (std::size_t i = 0; i < values.size(); i += cycle) values[i] *= 4;
  check_level(values, 20);
}

TEST_CASE("minute means of short cycles have the running level", "[core][data]") {
  const std::size_t stop = GENERATE(7U, 12U, 18U);
  std::vector<float> values = readings(10'000, [&](std::size_t i) { return i % 20 <= stop; });
  Rng rng(3);
  for (std::size_t i = 0; i < values.size(); ++i)
    if (i % 20 == 0 || i % 20 == stop) values[i] *= static_cast<float>(rng.uniform());
  check_level(values, 20, 0.5);
}

TEST_CASE("a machine with three speeds has the level of the middle one, however long it rests",
          "[core][data]") {
  const std::size_t running = GENERATE(15U, 45U, 90U);
  std::vector<float> values = readings(9000, [&](std::size_t i) { return i % 90 < running; });
  for (std::size_t i = 0; i < values.size(); ++i)
    values[i] *= 0.6F + 0.4F * static_cast<float>(i % 3);
  check_level(values, 20);
}

TEST_CASE("readings on both sides of zero have a level near their middle", "[core][data]") {
  Rng rng(5);
  std::vector<float> values(10'000);
  for (float& value : values) value = static_cast<float>(rng.normal());
  check_level(values, 0);
}

TEST_CASE("two states that are both far from zero have their median as the level", "[core][data]") {
  std::vector<float> values = readings(1000, [](std::size_t i) { return i % 100 < 30; });
  for (float& value : values) value += 50;
  CHECK(level_in(values) == Approx(50).margin(0.5));
}

TEST_CASE("ten values far above the percentile get a warning, and do not move the level",
          "[core][data]") {
  const std::size_t running = GENERATE(9U, 10U, 48U, 480U);
  const float sign = GENERATE(1.0F, -1.0F);
  std::vector<float> values = readings(10'000, [&](std::size_t i) { return i < running; });
  for (float& value : values) value *= sign;
  CHECK(level_in(values) == Approx(0).margin(0.3));
  const std::string warning =
      levels_warning(Dataset({1}, values, {}, {}, {.columns = {"amps"}}), with_normal("normal"));
  CHECK(warning.empty() == (running < 10));
  for (const char* part : {"the level of 'amps'", "run too rarely", "an unmarked fault"})
    CHECK((warning.find(part) != std::string::npos) == (running >= 10));
}

TEST_CASE("a switch that is rarely on gets no warning", "[core][data]") {
  std::vector<float> values(20, 1);
  values.resize(1000, 0);
  const Dataset data({1}, values, {}, {}, {.columns = {"valve"}});
  CHECK(levels_warning(data, with_normal("normal")).empty());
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
  CHECK(run.mean == std::vector<float>{52.5F, 5, 3, 4});
  CHECK(check_normal_samples(data, spec));
  const Status none = check_normal_samples(data, with_normal("normal"));
  REQUIRE_FALSE(none);
  CHECK(none.error().cause == Cause::NoNormalClass);
  CHECK(none.error().message.find("their classes are 'clog', 'ok'") != std::string::npos);
}

TEST_CASE("a long log gives its level from a part that does not follow the machine's rhythm",
          "[core][data]") {
  const Dataset data({1}, readings(500'000, [](std::size_t i) { return i % 10 == 9; }), {}, {});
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

TEST_CASE("a switch of 0 and 1 means the same on all boards, but other readings are centred",
          "[core][data]") {
  const auto mean_for = [](const std::vector<float>& values, float mean, float deviation) {
    Normalisation run{{mean}, {deviation}};
    use_levels(std::vector{level_of(values)}, run);
    CHECK(run.deviation[0] == deviation);
    return run.mean[0];
  };
  CHECK(mean_for({0, 1, 1}, 0.25F, 0.43F) == 0.25F);
  CHECK(mean_for({1, 1, 1}, 0.25F, 0.43F) == 0.25F);
  CHECK(mean_for({0, 1, 1}, 0, 1) == 0);  // the model was begun when no board had it on
  CHECK(mean_for({0, 1, 1}, 3, 2) == 1);  // a count that is higher on the other boards
  CHECK(mean_for({0, 35, 35}, 25, 20) == 35);
  CHECK(mean_for({20, 20, 21}, 30, 1) == 20);
  CHECK(mean_for({0, 0, 0}, 0.5F, 0.01F) == 0);
  CHECK(mean_for({7, 7, 7}, 30, 1) == 7);
}

}  // namespace levels_test
}  // namespace signet
