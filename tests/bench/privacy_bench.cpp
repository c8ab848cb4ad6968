// The processor time of a private gradient, with sampling and noise, divided by that of a plain
// gradient of the same number of samples. Both include reading the batch, and are timed in turn.
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <numeric>
#include <utility>
#include <vector>

#include "agent/bench/models.hpp"
#include "agent/trainer/private_gradient.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/data/dataset.hpp"

namespace signet {
namespace {

constexpr std::size_t kSamples = 6000, kPixels = 784, kClasses = 10, kPairs = 101;

template <typename Work>
double processor_ms(const Work& work) {
  const std::clock_t begun = std::clock();
  work();
  return 1e3 * static_cast<double>(std::clock() - begun) / CLOCKS_PER_SEC;
}

Dataset random_pictures(Rng& rng) {
  std::vector<std::uint8_t> pixels(kSamples * kPixels);
  std::vector<std::int32_t> labels(kSamples);
  for (auto& pixel : pixels) pixel = static_cast<std::uint8_t>(rng.next());
  for (auto& label : labels) label = static_cast<std::int32_t>(rng.below(kClasses));
  return {{kPixels}, std::move(pixels), std::move(labels), {}};
}

ModelSpec small_mlp() {
  ModelSpec model = fashion_mlp();
  model.layers[1].units = 32;
  model.layers.erase(model.layers.begin() + 3, model.layers.begin() + 5);
  return model;
}

void compare(const char* name, const ModelSpec& model, std::size_t batch) {
  Rng rng(1);
  const Dataset data = random_pictures(rng);
  const Normalisation scales{{127.5F}, {73.6F}};
  auto space = Workspace::create(model);
  SIGNET_CHECK(space, "the model fits");
  const std::vector<float> x = space->network.initial_parameters(1);
  const Mechanism mechanism{static_cast<double>(batch) / kSamples, 1};
  SecretRandom random;
  std::vector<double> plain, noised, ratios;
  std::vector<std::size_t> drawn;
  for (std::size_t pair = 0; pair < kPairs; ++pair) {
    noised.push_back(processor_ms([&] {
      drawn.resize(
          private_gradient(mechanism, model, x, {&data, scales}, random, *space, {}).samples);
    }));
    for (std::size_t& index : drawn) index = static_cast<std::size_t>(rng.below(kSamples));
    plain.push_back(processor_ms([&] {
      data.gather(drawn, scales, space->batch);
      space->network.loss_and_gradient(x, space->batch.view(), 0, space->gradient());
    }));
    ratios.push_back(noised.back() / plain.back());
  }
  std::printf("%-16s %6zu %9.3f %11.3f %6.2f\n", name, batch, median_of(plain), median_of(noised),
              median_of(ratios));
}

}  // namespace
}  // namespace signet

int main() {
  std::printf("model             batch  plain ms  private ms  ratio\n");
  for (const std::size_t batch : {64U, 300U}) {
    signet::compare("784-32-10", signet::small_mlp(), batch);
    signet::compare("784-256-128-10", signet::fashion_mlp(), batch);
  }
  signet::compare("CNN", signet::fashion_cnn(), 64);
}
