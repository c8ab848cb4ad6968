#include "simulation/simulate.hpp"

#include <memory>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "simulation/liars.hpp"
#include "tests/simulation/dealt_out.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {

namespace simulate_test {

constexpr std::size_t kClasses = 4, kFeatures = 8;

/// A small network on blobs of four classes.
Job blobs_job(std::size_t agents, std::uint64_t rounds) {
  Job job = test::small_job();
  job.data.classes = job.model.outputs = kClasses;
  job.data.input = job.model.input = {kFeatures};
  LayerSpec hidden, relu, last;
  hidden.units = 16;
  relu.kind = LayerKind::Relu;
  last.units = kClasses;
  job.model.layers = {hidden, relu, last};
  job.training.batch = 8;
  job.round.agents = agents;
  job.stop.rounds = rounds;
  job.evaluate.every = 0;
  return job;
}

Dataset blobs(std::size_t samples, std::uint64_t seed) {
  return test::make_blobs(samples, kFeatures, kClasses, seed);
}

Trace trace_of(const Job& job, const SimulateOptions& options) {
  auto trace = simulate(job, blobs(960, 1), blobs(400, 1), options);
  if (!trace) FAIL(trace.error().message);
  REQUIRE(trace->quality.score.accuracy);
  return std::move(*trace);
}

SimulateOptions with_split(const std::string& text) {
  SimulateOptions options;
  const auto spec = parse_split(text);
  REQUIRE(spec);
  options.split = *spec;
  return options;
}

SimulateOptions with_liars(const std::string& text) {
  SimulateOptions options;
  const auto spec = parse_liars(text);
  REQUIRE(spec);
  options.liars = *spec;
  return options;
}

}  // namespace simulate_test

using simulate_test::blobs;
using simulate_test::blobs_job;
using simulate_test::trace_of;
using simulate_test::with_liars;
using simulate_test::with_split;

TEST_CASE("a simulated run only depends on its seed, not on the threads", "[fleet]") {
  const Job job = blobs_job(6, 40);
  SimulateOptions options;
  const Trace one = trace_of(job, options);
  options.threads = 3;
  std::vector<std::uint64_t> seen;
  options.progress = [&seen](const TraceRow& row) { seen.push_back(row.round); };
  const Trace three = trace_of(job, options);
  CHECK(one.digest == three.digest);
  CHECK(one.rounds == 40);
  CHECK(one.samples == 40 * 6 * 8);
  REQUIRE(seen.size() == 40);
  CHECK(seen.front() == 0);
  CHECK(seen.back() == 39);
  Job other = job;
  other.seed = 2;
  CHECK(trace_of(other, {}).digest != one.digest);
}

TEST_CASE("the default rate learns in 20 rounds as in 2000, with and without a known end",
          "[fleet]") {
  for (const auto horizon : {Horizon::Rounds, Horizon::Open})
    for (const std::uint64_t rounds : {20U, 200U, 2000U}) {
      INFO(rounds << " rounds" << (horizon == Horizon::Open ? ", open" : ""));
      Job job = blobs_job(4, rounds);
      job.rate.horizon = horizon;
      const Trace trace = trace_of(job, {});
      CHECK_FALSE(trace.diverged);
      CHECK(*trace.quality.score.accuracy > (rounds == 20 ? 0.8 : 0.95));
    }
}

TEST_CASE("agents of one class each learn with rotated votes", "[fleet]") {
  const SimulateOptions one_class = with_split("classes:1");
  Job job = blobs_job(4, 60);
  job.feedback = FeedbackKind::Rotated;
  const Trace trace = trace_of(job, one_class);
  CHECK_FALSE(trace.diverged);
  CHECK(*trace.quality.score.accuracy > 0.95);
  CHECK(trace.samples == 60 * 4 * 8 * 10);
  // One bit a parameter and round, as for equal data.
  const double bits = static_cast<double>(trace.bytes_up_per_agent) * 8 / 60;
  CHECK(bits < 212 + 8 * 300);  // 212 parameters, and what stands around them
}

TEST_CASE("boards of unequal strength vote with batches of their own size", "[fleet]") {
  const auto range = parse_batches("2-32");
  REQUIRE(range);
  CHECK(spread(*range, 5) == std::vector<std::size_t>{2, 4, 8, 16, 32});
  SimulateOptions options;
  options.batches = *range;
  const Trace trace = trace_of(blobs_job(5, 100), options);
  CHECK(trace.samples == 100 * (2 + 4 + 8 + 16 + 32));
  CHECK(*trace.quality.score.accuracy > 0.95);
  for (const char* bad : {"", "8", "0-8", "9-8", "8-65537", "a-b", "8-"}) {
    const auto refused = parse_batches(bad);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find("expected LOW-HIGH") != std::string::npos);
  }
}

TEST_CASE("votes weighted by mismatch outlive a third of flippers and five colluders of twelve",
          "[fleet]") {
  Job job = blobs_job(12, 150);
  const double clean = *trace_of(job, {}).quality.score.accuracy;
  REQUIRE(clean > 0.95);
  job.weights = VoteWeights::Mismatch;
  CHECK(*trace_of(job, with_liars("0.34:flip")).quality.score.accuracy > clean - 0.01);
  CHECK(*trace_of(job, with_liars("0.42:collude")).quality.score.accuracy > clean - 0.03);
}

TEST_CASE("the classes of a minority are learned after the model fits most boards", "[fleet]") {
  for (const std::size_t agents : {3U, 9U})
    for (const std::uint64_t seed : {1U, 5U, 7U}) {
      CAPTURE(agents, seed);
      Job job = blobs_job(agents, 40);
      job.seed = seed;
      job.feedback = FeedbackKind::Rotated;
      job.model.layers.front().units = 160;
      CHECK(*trace_of(job, with_split("classes:2")).quality.score.accuracy > 0.98);
    }
}

TEST_CASE("agents that come and go take part in the same rounds with votes and with FedAvg",
          "[fleet][presence]") {
  Job job = blobs_job(12, 60);
  job.feedback = FeedbackKind::Rotated;
  SimulateOptions options = with_split("classes:1");
  options.presence = {0.33, RoundRange{20, 40}};
  const Presence presence(options.presence, 12, job.seed);
  std::uint64_t visits = 0;
  for (std::uint64_t round = 0; round < 60; ++round) visits += presence.count(round);

  // simulate() fails if an answer is missing, or the referee sees another fault.
  const Trace votes = trace_of(job, options);
  CHECK(votes.rounds == 60);
  CHECK(votes.samples == visits * 8 * 10);
  CHECK(*votes.quality.score.accuracy > 0.8);
  options.threads = 3;
  CHECK(trace_of(job, options).digest == votes.digest);

  options.baseline = usual_spec(Method::FedAvg);
  const Trace fedavg = trace_of(job, options);
  CHECK(fedavg.samples == votes.samples);
  CHECK(fedavg.bytes_up_per_agent == visits * 4 * 212 / 12);
  CHECK(*fedavg.quality.score.accuracy > 0.8);
}

TEST_CASE("an agent that is away has no part in the result", "[fleet][presence]") {
  SimulateOptions options;
  options.presence.away = RoundRange{0, 39};
  const Trace trace = trace_of(blobs_job(4, 40), options);
  CHECK(trace.samples == 40 * 3 * 8);
  CHECK(*trace.quality.score.accuracy > 0.9);
  for (const TraceRow& row : trace.rows) CHECK(row.rate > 0);
}

TEST_CASE("a fleet with too few agents in a round is refused", "[fleet][presence]") {
  Job job = blobs_job(12, 60);
  job.round.quorum = 6;
  SimulateOptions options;
  options.presence.share = 0.33;
  const auto refused = simulate(job, blobs(960, 1), std::nullopt, options);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("boards are online, but the round needs 6") !=
        std::string::npos);
  options.baseline = usual_spec(Method::FedAvg);
  CHECK(simulate(job, blobs(960, 1), std::nullopt, options));
  options.presence.share = 0.05;
  CHECK_FALSE(simulate(job, blobs(960, 1), std::nullopt, options));
}

namespace simulate_test {

/// A trainer whose loss is never finite.
class Diverged final : public Trainer {
 public:
  DataSummary summary() const override { return blobs(10, 1).summarise(kFeatures); }
  std::vector<float> initial_parameters() const override { return {}; }
  void set_normalisation(Normalisation /*normalisation*/) override {}
  const Contribution& learn(RoundId round, std::span<const float> /*parameters*/) override {
    made_.round = round;
    made_.finite = false;
    made_.reason = "the loss is not finite";
    return made_;
  }

 private:
  Contribution made_;
};

}  // namespace simulate_test

TEST_CASE("a round that needs agents which are away ends the simulation", "[fleet][presence]") {
  SimulateOptions options;
  options.presence.share = 0.33;
  options.make_trainer = [](const Job&, std::size_t) {
    return std::make_unique<simulate_test::Diverged>();
  };
  const auto refused = simulate(blobs_job(12, 60), blobs(960, 1), std::nullopt, options);
  REQUIRE_FALSE(refused);
  INFO(refused.error().message);
  CHECK(refused.error().message.find("round 0 cannot finish: the agents") != std::string::npos);
}

TEST_CASE("the median of the changes outlives colluders that the mean does not", "[fleet]") {
  SimulateOptions options = with_liars("0.42:collude");
  options.baseline = usual_spec(Method::FedAvg);
  const double mean = *trace_of(blobs_job(12, 60), options).quality.score.accuracy;
  options.baseline->combine = Combine::Median;
  const double median = *trace_of(blobs_job(12, 60), options).quality.score.accuracy;
  CHECK(median > 0.95);
  CHECK(median > mean + 0.05);
}

TEST_CASE("Algorithm 2 is a method of the same command", "[fleet][paper:alg2]") {
  SimulateOptions options;
  BaselineSpec spec = usual_spec(Method::Centralised);
  options.baseline = spec;
  const Trace trace = trace_of(blobs_job(4, 100), options);
  CHECK(*trace.quality.score.accuracy > 0.95);
  CHECK(trace.bytes_up_per_agent == 0);
}

TEST_CASE("a measured smoothness finds a rate that learns, and Algorithm 2 cannot measure it",
          "[fleet]") {
  Job job = blobs_job(4, 200);
  job.rate.smoothness = BySecant{};
  const Trace trace = trace_of(job, {});
  CHECK_FALSE(trace.diverged);
  CHECK(*trace.quality.score.accuracy > 0.95);
  Job by_dimension = job;
  by_dimension.rate.smoothness = ByDimension{};
  CHECK(trace_of(by_dimension, {}).digest != trace.digest);

  SimulateOptions options;
  options.baseline = usual_spec(Method::Centralised);
  const auto refused = simulate(job, blobs(100, 1), std::nullopt, options);
  REQUIRE_FALSE(refused);
  CHECK(refused.error().message.find("rate.smoothness = \"secant\"") != std::string::npos);
}

TEST_CASE("unsupported settings of a simulation are refused with the reason", "[fleet]") {
  const Job job = blobs_job(4, 10);
  const auto few = simulate(job, blobs(3, 1), std::nullopt, {});
  REQUIRE_FALSE(few);
  CHECK(few.error().kind == ErrorKind::Mismatch);
  const auto narrow =
      simulate(job, test::make_blobs(100, 5, simulate_test::kClasses, 1), std::nullopt, {});
  REQUIRE_FALSE(narrow);
  CHECK(narrow.error().message.find("the data have 5 features") != std::string::npos);
}

TEST_CASE("the number of dishonest agents follows from the decimal share", "[fleet][simulate]") {
  for (const auto& [share, agents, liars] :
       {std::tuple{0.29, 100, 29}, {0.57, 100, 57}, {0.58, 50, 29}, {0.33, 10, 3}, {0.0, 7, 0}})
    CHECK(count_liars({share, LieKind::Flip}, static_cast<std::size_t>(agents)) ==
          static_cast<std::size_t>(liars));
}

namespace simulate_test {

/// How good the boards say that the model is, where nobody has test data.
Trace judged_by_boards(const std::string& liars) {
  Job job = blobs_job(9, 100);
  job.evaluate.every = 10;
  job.evaluate.holdout = 0.2;
  job.rate.controller = ControllerKind::Fixed;
  job.rate.value = 1e-4;  // Too slow to learn all that there is to learn.
  auto trace = simulate(job, blobs(1800, 1), std::nullopt, with_liars(liars));
  if (!trace) FAIL(trace.error().message);
  REQUIRE(trace->quality.score.accuracy);
  return std::move(*trace);
}

}  // namespace simulate_test

TEST_CASE("without test data boards judge the model on samples that they hold out", "[fleet]") {
  Job job = blobs_job(4, 60);
  job.evaluate.every = 10;
  job.evaluate.holdout = 0.2;
  const auto trace = simulate(job, blobs(960, 1), std::nullopt, {});
  REQUIRE(trace);
  CHECK(trace->quality.score.accuracy.value() > 0.95);
  CHECK(trace->quality.score.loss.value() > 0);
  for (const TraceRow& row : trace->rows)
    CHECK(row.test.accuracy.has_value() == ((row.round + 1) % 10 == 0));
  // Whoever judges is not trained on: the vote is that of fewer samples.
  CHECK(trace->digest != trace_of(blobs_job(4, 60), {}).digest);
}

TEST_CASE("a board that boasts moves the accuracy by its share at most", "[fleet]") {
  const Trace honest = simulate_test::judged_by_boards("0:boast");
  const Trace boasted = simulate_test::judged_by_boards("0.12:boast");
  CHECK(boasted.digest == honest.digest);
  // One of nine boards, which counts as two of ten, whatever it claims.
  const double before = *honest.quality.score.accuracy, after = *boasted.quality.score.accuracy;
  REQUIRE(before < 0.9);
  CHECK(after > before);
  CHECK(after < before + (1 - before) * 0.2 + 0.03);
}

TEST_CASE("a run stops where the boards see no better model any more", "[fleet]") {
  Job job = blobs_job(4, 2000);
  job.evaluate.every = 10;
  job.evaluate.holdout = 0.2;
  job.stop.patience = 5;
  const auto trace = simulate(job, blobs(960, 1), std::nullopt, {});
  REQUIRE(trace);
  CHECK(trace->rounds < 1000);
  CHECK(trace->quality.score.accuracy.value() > 0.95);
}

}  // namespace signet
