// Compares what the modules of both daemons take with the formulas of docs/performance.md.
#include <algorithm>
#include <cmath>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "agent/trainer/learner.hpp"
#include "coordinator/daemon/memory_allowance.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/check.hpp"
#include "core/optim/replica.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/threads/team.hpp"
#include "core/rules/table.hpp"
#include "tests/memory/most_bytes.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/sign_patterns.hpp"
#include "tests/support/source_folder.hpp"

namespace signet {
namespace memory_test {

constexpr double kMebi = 1 << 20;
constexpr std::size_t kSamples = 64;

/// Colour pictures of 480 rows: one is 0.9 MB in bytes, and 3.7 MB in floats.
constexpr const char* kPictures = R"(name = "pictures"
data = { format = "npy", classes = 10 }
model = { input = [3, 480, 640], layers = [
  { type = "conv2d", channels = 4, kernel = 5, stride = 4 }, { type = "relu" },
  { type = "max_pool", kernel = 4 }, { type = "flatten" }, { type = "dense", units = 10 }] }
training = { batch = 32 }
)";

std::vector<Job> jobs() {
  std::vector<Job> all{*parse_job(kPictures, "pictures")};
  const std::string folder = std::string(test::kSourceFolder) + "/jobs";
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string path = entry.path().string();
    auto job = load_job(path, {}, read_file);
    if (!job) FAIL(job.error().message);
    all.push_back(std::move(*job));
  }
  std::ranges::sort(all, {}, &Job::name);
  return all;
}

std::size_t inputs_of(const Job& job) {
  std::size_t inputs = 1;
  for (const std::size_t extent : job.model.input) inputs *= extent;
  return inputs;
}

/// Any bytes of the right shape.
Dataset data_of(const Job& job) {
  std::vector<std::uint8_t> features(kSamples * inputs_of(job));
  for (std::size_t i = 0; i < features.size(); ++i) features[i] = static_cast<std::uint8_t>(i * 97);
  std::vector<std::int32_t> labels;
  if (job.model.loss == LossKind::SoftmaxCrossEntropy)
    for (std::size_t i = 0; i < kSamples; ++i)
      labels.push_back(static_cast<std::int32_t>(i % job.model.outputs));
  return {job.model.input, std::move(features), std::move(labels), {}};
}

/// The largest one.
std::size_t micro_batch_of(const Job& job) {
  // Local steps of a dense network are not split.
  if (vote_rule_type(job).takes_steps &&
      std::ranges::none_of(job.model.layers, is_convolution, &LayerSpec::kind))
    return job.training.batch;
  return (job.training.batch + job.training.micro_batches - 1) / job.training.micro_batches;
}

struct Sizes {
  double parameters, sample, flow;  ///< bytes of one sample as floats; bytes within the network
};
Sizes sizes_of(const Job& job) {
  const auto network = Network::create(job.model);
  REQUIRE(network);
  return {static_cast<double>(network->dimension()), static_cast<double>(4 * inputs_of(job)),
          static_cast<double>(network->scratch_bytes(micro_batch_of(job)))};
}

void check(const std::string& who, const Job& job, std::uint64_t taken, double stated) {
  const double measured = static_cast<double>(taken);
  std::printf("%-11s %-16s measured %6.1f MiB, at most %6.1f MiB\n", who.c_str(), job.name.c_str(),
              measured / kMebi, stated / kMebi);
  CHECK(measured <= stated);
  // A formula that allows for far more says nothing.
  CHECK(measured >= stated / 3 - 4 * kMebi);
}

/// All jobs, and again with rotated votes, where they have no rule yet.
std::vector<Job> jobs_by_rule() {
  std::vector<Job> all = jobs();
  for (const Job& job : jobs()) {
    if (job.privacy.enabled() || vote_rule_type(job).rotates) continue;
    all.push_back(job);
    all.back().distribution = Distribution::Equal;
    all.back().feedback = FeedbackKind::Rotated;
    all.back().training.local_steps = 2;
    all.back().name += "*";
  }
  return all;
}

/// A whole run as far as it takes memory, twice: the second one begins when the first is released.
void learn_twice(const Job& job, std::size_t threads, const std::function<void()>& begin) {
  const auto data = std::make_shared<const Dataset>(data_of(job));
  expect_model_of(Network::create(job.model)->dimension());
  begin();
  Team team(threads);
  for (int run = 0; run < 2; ++run) {
    auto learner = Learner::create(job, "agent", data);
    SIGNET_CHECK(learner, "the data fit their job");
    learner->compute_by(
        {threads, [&team](std::size_t count, const Team::Step& compute, const Team::Step& merge) {
           team.run(count, compute, merge);
         }});
    learner->set_normalisation(normalisation_from(learner->summary()));
    learner->use_terms({.step = 0.01F}, AgentId{0});
    const std::vector<float> initial = learner->initial_parameters();
    Replica replica(initial, RoundId{0});
    for (std::uint64_t round = 0; round < 2; ++round) {
      const Contribution& vote = learner->learn(RoundId{round}, replica.parameters());
      SIGNET_CHECK(vote.finite, "a first gradient is finite");
      replica.apply(1e-4F, SignVector(replica.signs_count()), SignVector());
    }
  }
}

TEST_CASE("an agent's memory follows from parameters, micro-batch and network", "[memory]") {
  if (test::kSanitized) SKIP("a bound of memory, and this is a sanitizer's");
  for (const Job& job : jobs_by_rule()) {
    const Sizes s = sizes_of(job);
    const auto drawn = static_cast<double>(micro_batch_of(job));
    for (const std::size_t threads : {1U, 3U}) {
      const auto taken = test::most_bytes(
          [&](const std::function<void()>& begin) { learn_twice(job, threads, begin); });
      const double thread = drawn * s.sample + s.flow + 1.5 * kMebi;
      const auto more = static_cast<double>(threads - 1);
      const double steps = vote_rule_type(job).takes_steps ? 12 : 0;
      check("agent", job, taken,
            (26 + steps) * s.parameters + thread + more * (thread + 4 * s.parameters) + kMebi);
    }
  }
}

/// Rounds of all agents until the log of updates is full, with snapshots and evaluations.
void coordinate(Job job, const std::function<void()>& begin) {
  job.evaluate.every = job.state.snapshot_every = 10;
  job.stop = {};
  auto evaluator = Evaluator::create(job.model, data_of(job));
  SIGNET_CHECK(evaluator, "the data fit their job");
  begin();
  const auto network = Network::create(job.model);
  RunState state;
  state.run = RunId{1};
  state.parameters = network->initial_parameters(1);
  const std::size_t dimension = state.parameters.size();
  const Instant now{std::chrono::seconds(1)};
  const auto machine = RoundMachine::create(job, "", std::move(state), now);
  SIGNET_CHECK(machine, "a new run begins");
  const auto step = [&](std::size_t from, Message message) {
    CoordinatorActions actions;
    (*machine)->step(now,
                     PeerMessage{std::string(1, static_cast<char>('a' + static_cast<int>(from))),
                                 std::move(message), ""},
                     actions);
    while ((*machine)->deadline() == Instant::min()) (*machine)->step(now, TimePassed{}, actions);
    for (const auto& action : actions)
      if (const auto* judged = std::get_if<Evaluate>(&action)) {
        evaluator->judge(judged->snapshot->parameters, (*machine)->normalisation());
        CoordinatorActions more;
        (*machine)->step(now, Evaluated{judged->snapshot->next_round, {0.5, 1}}, more);
      }
  };
  for (const bool ready : {false, true})
    for (std::size_t i = 0; i < job.round.agents; ++i) {
      Hello hello;
      hello.name = std::string(1, static_cast<char>('a' + static_cast<int>(i)));
      hello.ready = ready;
      hello.job_version = kJobVersion;
      if (ready) hello.data = {1, {0.0}, {1.0}};
      if (ready && normalised_count(job) > 1)
        hello.data = {1, std::vector<double>(inputs_of(job), 0),
                      std::vector<double>(inputs_of(job), 1)};
      if (ready && (job.normalise == Normalise::None || job.privacy.enabled()))
        hello.data = {1, {}, {}};
      step(i, hello);
    }
  for (std::uint64_t round = 0; round < 40; ++round)
    for (std::size_t i = 0; i < job.round.agents; ++i) {
      const SignVector signs = test::random_signs(vote_dimension(job, dimension), round * 100 + i);
      Vote vote;
      vote.run = RunId{1};
      vote.round = RoundId{round};
      vote.digest = (*machine)->replica().digest();
      vote.local = vote.cross = vote.loss = 1;
      vote.samples = 1;
      vote.signs = signs.bytes();
      step(i, vote);
    }
  SIGNET_CHECK((*machine)->replica().next_round() == RoundId{40}, "all votes counted");
}

TEST_CASE("a coordinator's memory follows from parameters, agents and an evaluation", "[memory]") {
  if (test::kSanitized) SKIP("a bound of memory, and this is a sanitizer's");
  for (const Job& job : jobs_by_rule()) {
    const Sizes s = sizes_of(job);
    const auto taken =
        test::most_bytes([&job](const std::function<void()>& begin) { coordinate(job, begin); });
    const auto evaluator = Evaluator::create(job.model, data_of(job));
    REQUIRE(evaluator);
    const auto agents = static_cast<double>(job.round.agents);
    const auto evaluation = static_cast<double>(evaluator->working_bytes());
    const double feedback = vote_rule_type(job).rotates ? 16 : 0;
    const double stated = (18 + agents / 4 + feedback) * s.parameters + evaluation + 0.5 * kMebi;
    check("coordinator", job, taken, stated);
    // What the guard against floods allows for is more.
    CHECK(taken < memory_allowance(static_cast<std::size_t>(s.parameters), job.round.agents,
                                   evaluator->working_bytes()));
  }
}

TEST_CASE("an evaluation takes a few pictures at a time, however many there are", "[memory]") {
  const auto job = parse_job(kPictures, "pictures");
  REQUIRE(job);
  const auto evaluator = Evaluator::create(job->model, data_of(*job));
  REQUIRE(evaluator);
  CHECK(evaluator->working_bytes() < std::uint64_t{16} << 20U);
}

}  // namespace memory_test
}  // namespace signet
