#include "agent/trainer/own_scale.hpp"

#include <cmath>
#include <vector>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace own_scale_test {

constexpr std::size_t kRows = 200, kInputs = 4;

Job forecast_job() {
  Job job;
  job.data.series.derive = Derive::Changes;
  job.model.input = {kInputs};
  job.model.layers = {{.units = 8}, {.kind = LayerKind::Relu}, {.units = 2}};
  job.model.loss = LossKind::MeanAbsoluteError;
  job.model.outputs = 2;
  return job;
}

/// The inputs are a change of the site's `size`, the weather, a hidden one and one that hardly
/// varies. The second target is twice as large as the first, and is sometimes missing.
Batch site_of(float size) {
  Rng rng(1);
  const auto sign = [&] { return rng.below(2) == 0 ? -1.0F : 1.0F; };
  Batch batch;
  batch.size = kRows;
  batch.target_deviation = {3, 3};
  for (std::size_t row = 0; row < kRows; ++row) {
    const float change = row % 2 == 0 ? size : -size;
    batch.features.insert(batch.features.end(), {0.1F + change, sign(), 0, 1e-4F * sign()});
    batch.targets.insert(batch.targets.end(), {change - 0.05F, row < 10 ? NAN : 2 * change});
  }
  return batch;
}

TEST_CASE("only a small site adapts a forecast in its own scale", "[agent][trainer]") {
  CHECK(OwnScale::of_small_site(site_of(0.24F).view()));
  CHECK(!OwnScale::of_small_site(site_of(0.26F).view()));
  CHECK(!OwnScale::of_small_site(site_of(0).view()));
  Batch unnormalised = site_of(0.1F);
  unnormalised.target_deviation.clear();
  CHECK(!OwnScale::of_small_site(unnormalised.view()));
}

TEST_CASE("an own scale needs a forecast whose outer layers are dense and adapted",
          "[agent][trainer]") {
  const auto may_use = [](const auto& change) {
    Job job = forecast_job();
    change(job);
    return may_use_own_scale(job);
  };
  CHECK(may_use_own_scale(forecast_job()));
  CHECK(!may_use([](Job& job) { job.data.series.derive = Derive::None; }));
  CHECK(!may_use([](Job& job) { job.model.layers.front().trainable = false; }));
  CHECK(!may_use([](Job& job) { job.model.layers.back().local = true; }));
  CHECK(!may_use([](Job& job) { job.model.layers.push_back({.kind = LayerKind::Tanh}); }));
}

TEST_CASE("a folded network gives the answers that it gave in the site's own scale",
          "[agent][trainer]") {
  constexpr float kSize = 0.02F;
  const Batch site = site_of(kSize);
  const auto scale = OwnScale::of_small_site(site.view());
  auto network = Network::create(forecast_job().model);
  REQUIRE(scale);
  REQUIRE(network);
  Batch own = site;
  scale->apply(own);
  CHECK(own.features[0] == Approx(1).margin(1e-4));
  CHECK(own.features[2] == 0);
  CHECK(std::abs(own.features[3]) == Approx(1e-4F / kSize).margin(1e-3));
  CHECK(own.targets[0] == Approx(1).margin(1e-4));
  CHECK(std::isnan(own.targets[1]));

  std::vector<float> parameters = network->initial_parameters(GENERATE(1U, 2U, 3U));
  for (float& value : parameters) value += 0.1F;  // The biases begin at 0.
  std::vector<float> before(2 * kRows), after = before;
  network->predict(parameters, own.features, before);
  scale->fold(network->blocks(), parameters);
  network->predict(parameters, site.features, after);
  for (std::size_t i = 0; i < before.size(); i += 2) {
    CHECK(after[i] == Approx(kSize * before[i] - 0.05F).margin(1e-5));
    CHECK(after[i + 1] == Approx(2 * kSize * before[i + 1]).margin(1e-5));
  }
}

}  // namespace own_scale_test
}  // namespace signet
