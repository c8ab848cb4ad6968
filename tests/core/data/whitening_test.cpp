#include "core/data/whitening.hpp"

#include <functional>
#include <numeric>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace whitening_test {

constexpr std::size_t kWidth = 30;

/// All inputs share nine tenths of their variance.
Dataset related(std::size_t samples, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<float> values;
  for (std::size_t sample = 0; sample < samples; ++sample) {
    const double common = 3 * rng.normal();
    for (std::size_t i = 0; i < kWidth; ++i)
      values.push_back(static_cast<float>(common + rng.normal()));
  }
  return {{kWidth}, std::move(values), {}, {}};
}

DataSummary summary_of(const Dataset& data) {
  DataSummary summary = data.summarise(kWidth);
  summary.directions = main_directions(data, summary, false);
  return rounded(summary);
}

/// The share of the common direction in the variance of whitened samples.
double common_share(const Normalisation& run) {
  std::vector<std::size_t> all(2000);
  std::iota(all.begin(), all.end(), std::size_t{0});
  Batch batch;
  related(all.size(), 9).gather(all, run, batch);
  double common = 0, total = 0;
  for (auto row = batch.features.begin(); row != batch.features.end(); row += kWidth) {
    common += std::pow(std::accumulate(row, row + kWidth, 0.0), 2) / kWidth;
    total += std::inner_product(row, row + kWidth, row, 0.0);
  }
  return common / total;
}

TEST_CASE("a strong direction shrinks to the variance of one input, whatever one board sends",
          "[core][data]") {
  std::vector<DataSummary> boards{summary_of(related(900, 1)), summary_of(related(900, 2)),
                                  summary_of(related(900, 3))};
  const Normalisation plain = normalisation_from(*pool(boards));
  const auto whitened = [&] {
    Normalisation run = plain;
    add_whitening(boards, false, run);
    return run;
  };
  CHECK(common_share(plain) == Approx(0.9).margin(0.02));
  CHECK(common_share(whitened()) == Approx(1 / (1 + 0.1 * 29)).margin(0.03));
  Rng rng(4);
  for (std::int8_t& entry : boards[0].directions.entries)
    entry = static_cast<std::int8_t>(rng.next());
  boards[0].samples = 4'000'000'000;
  for (const float unit : {0.004F, 1e3F, 1e30F}) {
    std::ranges::fill(boards[0].directions.units, unit);
    CHECK(common_share(whitened()) < 0.7);
    CHECK(whitened().gain <= 4);
  }
}

TEST_CASE("no direction is a copy of an odd row", "[core][data]") {
  constexpr std::size_t kRows = 1000, kWide = 200;
  Rng rng(GENERATE(1U, 2U, 3U));
  std::vector<float> values(kRows * kWide);
  for (std::size_t i = 0; i < values.size(); ++i)
    values[i] = static_cast<float>((i < kWide ? 5 : 1) * rng.normal());
  const std::span odd(values.data(), kWide);
  const Dataset data({kWide}, values, {}, {});
  const Directions found = main_directions(data, data.summarise(kWide), false);
  REQUIRE(found.units.size() == kDirectionsMax);
  const auto dot = [](const auto& a, const auto& b) {
    return std::inner_product(a.begin(), a.end(), b.begin(), 0.0, std::plus(),
                              std::multiplies<double>());
  };
  for (std::size_t first = 0; first < found.entries.size(); first += kWide) {
    const auto direction = std::span(found.entries).subspan(first, kWide);
    CHECK(std::abs(dot(direction, odd)) / std::sqrt(dot(direction, direction) * dot(odd, odd)) <
          0.4);
  }
}

TEST_CASE("a small board has no directions", "[core][data]") {
  CHECK(summary_of(related(199, 1)).directions.units.empty());
  CHECK(summary_of(related(200, 1)).directions.units.size() == 11);
}

}  // namespace whitening_test
}  // namespace signet
