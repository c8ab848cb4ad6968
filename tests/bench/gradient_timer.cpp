// Times gradients for gradients.py. Reads lines such as "cnn 64 0.5": a model, samples in a batch,
// and for how many seconds; answers each with the milliseconds of processor time of one gradient,
// the median. "vote 2 0.5" asks for those of an agent's vote on the paper's network with two
// threads, by the clock, and "steps 2 0.5" for those of one with ten local steps. "peak 1 0.5" asks
// for those of a billion operations, as independent multiply-adds in registers.
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include "agent/bench/models.hpp"
#include "agent/trainer/learner.hpp"
#include "core/base/check.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/model/network.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/threads/team.hpp"

namespace signet {
namespace {

constexpr std::size_t kFeatures = 784, kClasses = 10;

/// Not the time of the clock, which other programs share.
double processor_seconds() {
  timespec now{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) + 1e-9 * static_cast<double>(now.tv_nsec);
}

ModelSpec model_of(const std::string& name) {
  if (name == "cnn") return fashion_cnn();
  if (name == "mlp") return fashion_mlp();
  ModelSpec softmax;
  softmax.input = {kFeatures};
  softmax.outputs = kClasses;
  LayerSpec dense;
  dense.units = kClasses;
  softmax.layers = {dense};
  return softmax;
}

double median_ms(const ModelSpec& spec, std::size_t samples, double seconds) {
  auto network = Network::create(spec);
  SIGNET_CHECK(network, "the model fits");
  const std::vector<float> parameters = network->initial_parameters(1);
  std::vector<float> gradient(parameters.size()), features(samples * kFeatures);
  std::vector<std::int32_t> labels(samples);
  Rng rng(2);
  for (float& value : features) value = rng.uniform();
  for (auto& label : labels) label = static_cast<std::int32_t>(rng.below(kClasses));
  const BatchView batch{samples, features, labels, {}};
  network->loss_and_gradient(parameters, batch, 0, gradient);
  std::vector<double> times;
  const double end = processor_seconds() + seconds;
  while (times.size() < 5 || processor_seconds() < end) {
    const double begun = processor_seconds();
    network->loss_and_gradient(parameters, batch, 0, gradient);
    times.push_back(processor_seconds() - begun);
  }
  return 1000 * median_of(times);
}

double peak_ms(double seconds) {
  using Vector = float __attribute__((vector_size(__BIGGEST_ALIGNMENT__)));
  constexpr std::size_t kSums = 12, kTurns = 100'000;
  constexpr std::size_t kOperations = 2 * kSums * kTurns * (sizeof(Vector) / sizeof(float));
  volatile float unknown = 0.5F;
  std::vector<double> times;
  for (const double end = processor_seconds() + seconds; processor_seconds() < end;) {
    const double begun = processor_seconds();
    Vector sums[kSums];  // NOLINT(modernize-avoid-c-arrays): a template would drop the attribute.
    for (Vector& sum : sums) sum = Vector{} + unknown;
    const Vector half = Vector{} + unknown;
    for (std::size_t turn = 0; turn < kTurns; ++turn)
      for (Vector& sum : sums) sum = sum * half + half;
    Vector all{};
    for (const Vector& sum : sums) all += sum;
    for (std::size_t lane = 0; lane < sizeof(Vector) / sizeof(float); ++lane)
      unknown = all[lane] / (2 * kSums);
    times.push_back(processor_seconds() - begun);
  }
  return 1e12 / kOperations * median_of(times);
}

double vote_ms(std::size_t threads, std::size_t local_steps, double seconds) {
  constexpr std::size_t kSamples = 1000;
  Job job;
  job.model = fashion_cnn();
  if (local_steps > 1) job.feedback = FeedbackKind::Rotated;
  job.training.local_steps = local_steps;
  Rng rng(3);
  std::vector<std::uint8_t> pixels(kSamples * kFeatures);
  for (auto& pixel : pixels) pixel = static_cast<std::uint8_t>(rng.below(256));
  std::vector<std::int32_t> labels(kSamples);
  for (auto& label : labels) label = static_cast<std::int32_t>(rng.below(kClasses));
  auto learner =
      Learner::create(job, "agent", Dataset({1, 28, 28}, std::move(pixels), std::move(labels), {}));
  SIGNET_CHECK(learner, "the data fit");
  learner->set_normalisation(normalisation_from(learner->summary()));
  Team team(threads);
  learner->compute_by(
      {threads, [&team](std::size_t count, const Team::Step& compute, const Team::Step& merge) {
         team.run(count, compute, merge);
       }});
  const std::vector<float> parameters = learner->initial_parameters();
  RoundId round{0};
  learner->learn(round, parameters);
  std::vector<double> times;
  for (const Instant end = steady_now() + Duration(static_cast<Duration::rep>(1e6 * seconds));
       times.size() < 5 || steady_now() < end;) {
    const Instant begun = steady_now();
    learner->learn(round = round.next(), parameters);
    times.push_back(signet::seconds(steady_now() - begun));
  }
  return 1000 * median_of(times);
}

double answer_ms(const std::string& model, std::size_t count, double seconds) {
  if (model == "peak") return peak_ms(seconds);
  if (model == "vote" || model == "steps")
    return vote_ms(count, model == "steps" ? 10 : 1, seconds);
  return median_ms(model_of(model), count, seconds);
}

}  // namespace
}  // namespace signet

int main() {
  std::string model;
  std::size_t samples = 0;
  double seconds = 0;
  while (std::cin >> model >> samples >> seconds) {
    std::printf("%.4f\n", signet::answer_ms(model, samples, seconds));
    std::fflush(stdout);
  }
}
