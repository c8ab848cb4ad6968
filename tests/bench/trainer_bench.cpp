// What it costs an agent that another process computes its gradients: a round trip with signet.py,
// whose function returns one fixed gradient, beside the same statistics and signs without it.
#include <chrono>
#include <cstdlib>
#include <string>
#include <thread>
#include <vector>

#include <benchmark/benchmark.h>

#include "agent/external/external_trainer.hpp"
#include "core/base/random.hpp"
#include "core/rules/table.hpp"

namespace signet {
namespace trainer_bench {

Job job_of(std::size_t parameters) {
  auto job = parse_job("name = \"bench\"\n[model]\ntype = \"external\"\nparameters = " +
                           std::to_string(parameters) + "\nstart = \"none\"\n",
                       "job.toml");
  if (!job) std::abort();
  return *std::move(job);
}

std::string command_of(std::size_t parameters) {
  const std::string count = std::to_string(parameters);
  return "PYTHONPATH=" SIGNET_PYTHON_FOLDER
         " exec /usr/bin/python3 -B -c 'import numpy, signet; "
         "g = numpy.random.default_rng(1).normal(size=" +
         count + ").astype(\"f4\"); signet.Trainer(lambda x, r: signet.Part(g, 1.0, 64), " + count +
         ", 64).run()'";
}

void with_trainer(benchmark::State& state) {
  const auto parameters = static_cast<std::size_t>(state.range(0));
  const std::string socket = private_socket_path("bench");
  auto agent = ExternalTrainer::create(job_of(parameters), "agent", socket, [] {});
  if (!agent) return state.SkipWithError(agent.error().message.c_str());
  (*agent)->run_program({.text = command_of(parameters), .private_file = socket});
  while ((*agent)->problem()) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  const std::vector<float> x(parameters, 0.5F);
  std::uint64_t round = 0;
  for (auto _ : state) {
    const Contribution& vote = (*agent)->learn(RoundId{round++}, x);
    if (!vote.finite) return state.SkipWithError(vote.reason.c_str());
  }
}

void without(benchmark::State& state) {
  const auto parameters = static_cast<std::size_t>(state.range(0));
  Rng random(1);
  std::vector<float> gradient(parameters), previous, scratch(parameters);
  for (float& value : gradient) value = static_cast<float>(random.uniform()) - 0.5F;
  previous = gradient;
  SignStatistics statistics(parameters);
  const auto encoder = make_vote_encoder(job_of(parameters), parameters);
  Contribution vote;
  for (auto _ : state) {
    statistics.clear();
    statistics.add(gradient);
    statistics.add(previous);
    benchmark::DoNotOptimize(statistics.mean_gradient());
    previous = gradient;
    scratch = gradient;
    encoder->encode(scratch, 1, vote);
  }
}

BENCHMARK(with_trainer)->Arg(1'000'000)->Unit(benchmark::kMillisecond)->UseRealTime();
BENCHMARK(without)->Arg(1'000'000)->Unit(benchmark::kMillisecond)->UseRealTime();

}  // namespace trainer_bench
}  // namespace signet

BENCHMARK_MAIN();
