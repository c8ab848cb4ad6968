#include "simulation/simulate.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "simulation/simulation.hpp"

namespace signet {

namespace {

constexpr std::size_t kBatchMax = 65'536;
// Virtual duration of messages and gradients. Any value gives the same result; a short one needs
// few heartbeats.
constexpr Duration kInstant = std::chrono::milliseconds(1);
constexpr Duration kForEver = std::chrono::hours(24 * 365 * 1000);
// More than a round takes in which agents return. A longer one waits for agents that are away, and
// they only return in later rounds.
constexpr Duration kRoundMax = std::chrono::seconds(20);
constexpr Duration kRunMin = std::chrono::minutes(10);
constexpr std::uint64_t kRoundsMax = 1'000'000'000;  // more would overflow the time of a run
// Limits the memory for rounds between snapshots, because the simulated disk is in memory.
constexpr std::uint64_t kSnapshotEvery = 100;

std::optional<std::size_t> batch_of(std::string_view text) {
  const std::size_t batch = from_text<std::size_t>(text).value_or(0);
  return batch >= 1 && batch <= kBatchMax ? std::optional(batch) : std::nullopt;
}

/// Collects the trace of a simulation.
class Tracer final : public FleetObserver {
 public:
  Tracer(const SimulateOptions& options, const Job& job)
      : progress_(options.progress), warn_(options.warn), has_loss_(!job.privacy.enabled()) {}

  void noted(const Note& note) override {
    if (warn_ && note.level == NoteLevel::Warning) warn_(note.text);
  }

  void reported(const RoundReport& report) override {
    tell();
    TraceRow row;
    row.round = report.round.value;
    row.rate = double{report.rate};
    row.train_loss = report.train_loss;
    row.margin = report.margin;
    trace_.rows.push_back(row);
  }

  // Without faults, there is a row for each round.
  void evaluated(const Evaluated& evaluation) override {
    const auto after = static_cast<std::size_t>(evaluation.next_round.value);
    if (after > 0 && after <= trace_.rows.size()) trace_.rows[after - 1].test = evaluation.score;
  }

  Trace take(const FleetResult& result, std::size_t agents) {
    tell();
    finish(trace_);
    trace_.quality = result.quality;
    trace_.last = result.last;
    trace_.outcome = result.outcome;
    trace_.adapted = result.adapted;
    trace_.best = result.best;
    const bool finite =
        std::ranges::all_of(result.parameters, [](float value) { return std::isfinite(value); });
    trace_.diverged = (has_loss_ && trace_.diverged) || result.summary->diverged || !finite;
    trace_.digest = result.digest;
    trace_.rounds = result.rounds;
    trace_.bytes_up_per_agent = result.bytes_up / agents;
    trace_.bytes_down_per_agent = result.bytes_down / agents;
    trace_.carry_from = result.carry_from;
    trace_.samples = result.samples;
    trace_.batches_per_round = result.local_steps;
    trace_.model = {result.parameters, result.normalisation, result.board_parameters,
                    result.tensors, result.summary->diverged};
    return std::move(trace_);
  }

 private:
  // The evaluation of a round follows its report, so that a row is complete when the next one
  // begins.
  void tell() {
    if (progress_ && trace_.rows.size() > told_) progress_(trace_.rows.back());
    told_ = trace_.rows.size();
  }

  const std::function<void(const TraceRow&)>& progress_;
  const std::function<void(const std::string&)>& warn_;
  bool has_loss_;  // boards of a private job send none
  Trace trace_;
  std::size_t told_ = 0;
};

/// The job with changes for a virtual clock.
Job virtual_job(const Job& job, bool has_test, bool always_there) {
  Job virtually = job;
  virtually.stop.wall_time.reset();
  virtually.state.snapshot_every = std::min(job.state.snapshot_every, kSnapshotEvery);
  // Otherwise, the round machine would create a snapshot that is not used.
  if (!has_test && !job.evaluate.holdout) virtually.evaluate.every = 0;
  // Rounds wait for agents that return.
  if (!always_there)
    virtually.round.deadline_min = virtually.round.deadline_max = std::chrono::minutes(2);
  return virtually;
}

Result<Trace> vote(const Job& job, const SimulatedBoards& boards, std::optional<Dataset> test,
                   std::vector<std::size_t> batches, const SimulateOptions& options) {
  const std::size_t agents = boards.size();
  const Presence presence(options.presence, agents, job.seed);
  if (const auto enough = presence.check(job.round.quorum, job.stop.rounds); !enough)
    return enough.error();
  Tracer tracer(options, job);
  FleetFaults none;
  none.delay_min = none.delay_max = none.train_min = none.train_max = kInstant;
  FleetOptions fleet_options;
  fleet_options.threads = options.threads;
  fleet_options.batches = std::move(batches);
  fleet_options.start = options.start;
  fleet_options.start_tensors = options.start_tensors;
  fleet_options.start_terms = options.start_terms;
  fleet_options.liars = options.liars.value_or(LiarSpec{});
  fleet_options.presence = options.presence;
  fleet_options.observer = &tracer;
  fleet_options.make_trainer = options.make_trainer;
  fleet_options.needs_all_agents = true;
  fleet_options.checks_sample = true;
  const Job virtually = virtual_job(job, test.has_value(), presence.always());
  auto fleet = Simulation::create(virtually, boards, std::move(test), none, job.seed,
                                  std::move(fleet_options));
  if (!fleet) return fleet.error();
  const Duration limit =
      presence.always()
          ? kForEver
          : kRunMin + kRoundMax * static_cast<Duration::rep>(std::min(job.stop.rounds, kRoundsMax));
  const FleetResult result = (*fleet)->run(limit);
  if (!result.gave_up.empty()) return Error{ErrorKind::Mismatch, result.gave_up};
  if (!result.violations.empty())
    return Error{ErrorKind::Corrupt,
                 "the simulation violated a protocol guarantee; this is a bug in Signet: " +
                     result.violations.front()};
  if (!result.summary && !presence.always())
    return Error{ErrorKind::Unavailable,
                 "round " + std::to_string(result.rounds) +
                     " cannot finish: the agents that are online either have a voting weight of 0 "
                     "or report a NaN or infinite loss"};
  if (!result.summary) return Error{ErrorKind::Unavailable, "the simulated run did not end"};
  return tracer.take(result, agents);
}

}  // namespace

Result<BatchRange> parse_batches(std::string_view text) {
  const auto dash = text.find('-');
  if (dash != std::string_view::npos) {
    const auto low = batch_of(text.substr(0, dash)), high = batch_of(text.substr(dash + 1));
    if (low && high && *low <= *high) return BatchRange{*low, *high};
  }
  return Error{ErrorKind::Malformed, "is " + quoted_text(text) +
                                         "; expected LOW-HIGH, such as 8-256: two batch sizes from "
                                         "1 to 65536, the smaller one first"};
}

std::vector<std::size_t> spread(const BatchRange& range, std::size_t agents) {
  const auto low = static_cast<double>(range.low), high = static_cast<double>(range.high);
  std::vector<std::size_t> sizes;
  for (std::size_t i = 0; i < agents; ++i) {
    const double way = agents > 1 ? static_cast<double>(i) / static_cast<double>(agents - 1) : 0.0;
    sizes.push_back(static_cast<std::size_t>(std::llround(low * std::pow(high / low, way))));
  }
  return sizes;
}

Result<SimulatedBoards> deal_out(const Job& job, const Dataset& train, const SplitSpec& spec) {
  auto shards = split(train, spec, job.round.agents, job.seed);
  if (!shards) return shards.error();
  return numbered_boards(*std::move(shards));
}

SimulatedBoards external_boards(const Job& job) {
  return numbered_boards(
      std::vector<Dataset>(job.round.agents, Dataset({1}, std::vector<float>(), {}, {})));
}

Result<Trace> simulate(const Job& job, const SimulatedBoards& boards, std::optional<Dataset> test,
                       const SimulateOptions& options) {
  SIGNET_CHECK(boards.size() == job.round.agents, "the run waits for all boards, and no others");
  if (options.make_trainer) return vote(job, boards, std::nullopt, {}, options);
  std::vector<std::size_t> batches;
  if (options.batches) batches = spread(*options.batches, boards.size());
  // Votes get theirs from the round machine, which would only refuse a board that does not fit.
  auto normalisation = run_normalisation(job, boards, test ? &*test : nullptr, options.start_terms);
  if (!normalisation) return normalisation.error();
  if (!options.baseline) return vote(job, boards, std::move(test), std::move(batches), options);
  BaselineSpec spec = *options.baseline;
  spec.batches = std::move(batches);
  spec.start = options.start;
  spec.liars = options.liars.value_or(LiarSpec{});
  spec.presence = options.presence;
  return train_baseline(job, ready_fleet(job, boards, *std::move(normalisation)), std::move(test),
                        spec, options.threads, options.progress);
}

}  // namespace signet
